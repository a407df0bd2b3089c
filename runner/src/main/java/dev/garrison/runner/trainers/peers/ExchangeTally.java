package dev.garrison.runner.trainers.peers;

import static java.util.stream.Collectors.joining;

import dev.garrison.core.text.Phrases;
import dev.garrison.runner.notes.Degradation;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** What a node has missed of its neighbours since its process began. One thread. */
final class ExchangeTally {
  /** Neighbours that are named, so that the summary stays one line. */
  private static final int NAMED = 3;

  private final Map<Integer, Long> missed = new TreeMap<>();
  private long rounds;
  private long skipped;
  private long alone;

  /**
   * Notes a round.
   *
   * @param skips rounds that were left out before it
   * @param missing neighbours that were not heard
   * @param wasAlone whether the node had lost all neighbours
   */
  void note(long skips, List<Integer> missing, boolean wasAlone) {
    rounds++;
    skipped += skips;
    missing.forEach(id -> missed.merge(id, 1L, Long::sum));
    alone = wasAlone ? alone + 1 : 0;
  }

  /** The summary's line; empty if nothing was missed. */
  String line() {
    List<String> parts = new ArrayList<>();
    if (endedAlone()) {
      parts.add("ended alone, after " + Phrases.count(alone, "round") + " without a neighbour");
    }
    if (!missed.isEmpty()) {
      parts.add(
          missed.entrySet().stream()
              .sorted(Map.Entry.<Integer, Long>comparingByValue().reversed())
              .limit(NAMED)
              .map(one -> one.getValue() + " with node " + one.getKey())
              .collect(joining(", ", "missed ", missed.size() > NAMED ? ", and more" : "")));
    }
    if (skipped > 0) {
      parts.add("skipped " + Phrases.count(skipped, "round") + " to rejoin");
    }
    return parts.isEmpty() ? "" : "exchanges: " + String.join("; ", parts) + "\n";
  }

  /** Whether the latest round was made without any neighbour. */
  boolean isAlone() {
    return alone > 0;
  }

  private boolean endedAlone() {
    // Nodes that a signal stops end a few rounds apart
    return alone > Rejoining.NEAR || (alone > 0 && alone == rounds);
  }

  /**
   * Why the node's model does not stand for the network's, if it ended alone.
   *
   * @param late see {@link Course#isFinishingLate}. Some node is always the last, so that counts
   *     only if it made most of its rounds alone.
   */
  Optional<Degradation> degradation(boolean late) {
    return endedAlone() && (!late || 2 * alone > rounds)
        ? Optional.of(
            new Degradation(
                Degradation.Kind.ALONE,
                "this peer ended alone, after %s on its own data only; use another peer's model"
                    .formatted(Phrases.count(alone, "round"))))
        : Optional.empty();
  }
}
