package dev.garrison.compare.sweep.store;

import com.google.common.collect.ListMultimap;
import com.google.common.collect.Maps;
import com.google.common.collect.Multiset;
import com.google.common.collect.TreeMultiset;
import dev.garrison.compare.sweep.grid.Setting;
import dev.garrison.core.OptionValues;
import dev.garrison.core.UserException;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.stored.StoredData;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Runs that can be made in any order. Nothing is written until they are ordered. One thread. */
public final class Stage {
  private final Manifests manifests;
  private final RunStore store;
  private final boolean tuning;
  private final boolean hasAttacks;
  private final List<SweepFile.Entry> entries = new ArrayList<>();
  private final Map<String, Manifest> runs = new LinkedHashMap<>();

  /**
   * An empty stage, of tuning runs or of final ones.
   *
   * @param grid all cells of the sweep, also those that are not asked for
   */
  public Stage(Manifests manifests, RunStore store, boolean tuning, List<Setting> grid) {
    hasAttacks = grid.stream().anyMatch(Setting::isAttacked);
    this.manifests = manifests;
    this.store = store;
    this.tuning = tuning;
  }

  /**
   * Adds a run.
   *
   * @throws UserException for a mistake in it
   */
  public void add(Setting cell, Setting tuned, long seed) {
    Setting asked = cell.with(tuned);
    StoredData.refuseInNewRun(manifests.options(asked, seed));
    boolean isControl = hasAttacks && asked.isClean();
    OptionValues options =
        manifests.options(manifests.withAttackerData(asked, seed, isControl, store.folder()), seed);

    Optional<String> obstacle = manifests.obstacle(options, store.folder());
    String key = "";
    if (obstacle.isEmpty()) {
      options = manifests.withDefence(options, store.folder());
      RunConfig config = Manifests.config(options, store.folder());
      if (tuning && !(asked.isValidated() && config.evaluates())) {
        throw new UserException("\"tune\": needs evaluations and a \"validation\" above 0");
      }
      Manifest manifest = manifests.of(options, config);
      key = manifest.key();
      runs.putIfAbsent(key, manifest);
    }
    entries.add(new SweepFile.Entry(cell, tuned, seed, tuning, key, obstacle.orElse("")));
  }

  /** All that were added. */
  public List<SweepFile.Entry> entries() {
    return List.copyOf(entries);
  }

  /** The different runs that can be made. */
  public List<StoredRun> runs() {
    return runs.keySet().stream().map(store::run).toList();
  }

  /** Those without a result. */
  public List<Manifest> missing() {
    return List.copyOf(Maps.filterKeys(runs, key -> !store.run(key).isDone()).values());
  }

  /** Makes the runs' folders; returns the file that lists them. */
  public Path order() throws IOException {
    return store.order(runs);
  }

  /** How many runs are there, new, repeated or impossible, and why; in lines. */
  public String describe() throws IOException {
    ListMultimap<String, StoredRun> finished = store.finished();
    Multiset<String> kinds = TreeMultiset.create();
    Set<String> seen = new HashSet<>();
    for (SweepFile.Entry entry : entries) {
      String key = entry.key();
      kinds.add(
          key.isEmpty()
              ? "cannot be: " + entry.obstacle()
              : !seen.add(key)
                  ? "the same as another"
                  : store.run(key).isDone()
                      ? "already there"
                      : store.run(key).isBegun()
                          ? "begun, and will resume"
                          : why(runs.get(key), finished.get(key.substring(0, Manifest.DIGITS))));
    }
    StringBuilder text =
        new StringBuilder(
            "%d %s%n"
                .formatted(
                    entries.size(),
                    (tuning ? "tuning run" : "run") + (entries.size() == 1 ? "" : "s")));
    kinds.forEachEntry((kind, count) -> text.append("%6d %s%n".formatted(count, kind)));
    return text.toString();
  }

  private static String why(Manifest run, List<StoredRun> earlier) {
    if (run.ingredients().containsValue(Manifest.NOT_DOWNLOADED)) {
      return "on data that is not downloaded yet";
    }
    return earlier.stream()
        .map(one -> run.changes(one.manifest()))
        .min(Comparator.comparingInt(List::size))
        .map(changes ->
            "repeated, because of changes in "
                + String.join(
                    ", ", changes.contains("the engine") ? List.of("the engine") : changes))
        .orElse("new");
  }
}
