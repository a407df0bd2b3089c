package dev.garrison.attacks;

import com.google.common.primitives.Ints;
import dev.garrison.aggregators.NotEnoughProposalsException;
import dev.garrison.aggregators.Proposals;
import dev.garrison.aggregators.space.Row;
import java.util.Arrays;
import java.util.Collections;
import java.util.TreeMap;

/**
 * One step as the defence would see it if the Byzantine workers sent certain rows, which may change
 * between runs. One thread at a time.
 */
public final class Rehearsal {
  private final AdversaryView view;
  private final Proposals all;

  /**
   * Places the row at every Byzantine worker's id among the honest ones. Only its columns [from,
   * to) may change.
   */
  Rehearsal(AdversaryView view, float[] forged, int from, int to) {
    this(view, copies(view, Row.of(forged)));
    all.changesOnly(forged, from, to);
  }

  /** Places each Byzantine worker's own row among the honest ones. */
  public Rehearsal(AdversaryView view, float[][] forged) {
    this(view, Row.ofEach(forged));
  }

  /** The same for rows of the honest rows' space. With wrapped arrays, the trial is on the heap. */
  public Rehearsal(AdversaryView view, Row[] forged) {
    this.view = view;
    Proposals honest = view.honest();
    boolean onHeap = Arrays.stream(forged).anyMatch(row -> row.space().isHeap());
    TreeMap<Integer, Row> rows = new TreeMap<>();
    for (int i = 0; i < honest.count(); i++) {
      rows.put(honest.worker(i), onHeap ? Row.of(honest.row(i)) : honest.handle(i));
    }
    for (int k = 0; k < forged.length; k++) {
      rows.put(view.byzantine().asList().get(k), forged[k]);
    }
    this.all =
        Proposals.ofRows(
            honest.step(), Ints.toArray(rows.keySet()), rows.values().toArray(Row[]::new));
  }

  /** Places one row, all of which may change, at every Byzantine worker's id. */
  static Rehearsal ofEqualRows(AdversaryView view, Row forged) {
    return forged.space().isHeap()
        ? new Rehearsal(view, forged.values(), 0, forged.dimension())
        : new Rehearsal(view, copies(view, forged));
  }

  private static Row[] copies(AdversaryView view, Row forged) {
    return Collections.nCopies(view.byzantine().size(), forged).toArray(Row[]::new);
  }

  Proposals proposals() {
    return all;
  }

  /**
   * Runs the defence.
   *
   * @return whether it gave a result; not when too few rows were usable, a step the server skips
   */
  public boolean run(float[] out) {
    return run(Row.of(out));
  }

  /** As {@link #run(float[])}. */
  boolean run(Row out) {
    return attempt(() -> view.defence().aggregate(all, out));
  }

  private boolean attempt(Runnable defence) {
    all.clearExcluded();
    try {
      defence.run();
      return true;
    } catch (NotEnoughProposalsException skipped) {
      return false;
    }
  }

  /** Whether a forged row would have a part in the result. */
  boolean keepsForged(float[] scratch) {
    return attempt(() -> view.defence().select(all, scratch))
        && !Arrays.stream(all.excludedWorkers())
            .boxed()
            .toList()
            .containsAll(view.byzantine().asList());
  }
}
