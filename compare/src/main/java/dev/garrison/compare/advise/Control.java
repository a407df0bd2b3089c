package dev.garrison.compare.advise;

import com.google.common.collect.LinkedListMultimap;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.Maps;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Runs the plain average beside a race: without an attack, and under the first round's attacks. */
final class Control implements Race.Track {
  private final Race.Track track;
  private final Map<Heat, Heat.Score> scores = new LinkedHashMap<>();

  Control(Race.Track track) {
    this.track = track;
  }

  @Override
  public Map<Heat, Heat.Score> make(String title, List<Heat> heats) throws IOException {
    Set<Heat> all = new LinkedHashSet<>();
    for (Heat heat : heats) {
      if (heat.attack().equals(Heat.NONE) || Race.SCREENING.contains(heat.attack())) {
        all.add(new Heat(Candidate.AVERAGE, heat.attack(), heat.seed()));
      }
      all.add(heat);
    }
    Map<Heat, Heat.Score> made = track.make(title, List.copyOf(all));
    all.stream()
        .filter(heat -> heat.defence().equals(Candidate.AVERAGE) && made.containsKey(heat))
        .forEach(heat -> scores.put(heat, made.get(heat)));
    return Maps.filterKeys(made, heats::contains);
  }

  /** The average's results on a defence's attacks and seeds; empty if it met no attack in time. */
  Optional<Standing> beside(Standing defence) {
    ListMultimap<String, Heat.Score> same = LinkedListMultimap.create();
    scores.forEach((heat, score) -> {
      if (same.get(heat.attack()).size() < defence.scores().get(heat.attack()).size()) {
        same.put(heat.attack(), score);
      }
    });
    return same.keySet().size() > 1
        ? Optional.of(new Standing(Candidate.AVERAGE, defence.metric(), same))
        : Optional.empty();
  }
}
