package dev.garrison.attacks;

import com.google.common.collect.ImmutableSortedSet;
import com.google.common.primitives.Ints;
import dev.garrison.aggregators.Cohort;
import dev.garrison.aggregators.Proposals;

/**
 * What a colluding adversary knows at one step.
 *
 * @param honest the rows of all others, at least one, by worker id; the step's number. A worker
 *     that did not answer has none. Workers with a local attack are among them: what they send is
 *     seen as it is sent
 * @param byzantine ids of the b workers whose rows are forged, none of an honest row
 * @param cohort declared n and f
 * @param defence the rule, pre-aggregators included; an attack may run it on rows of its own
 *     making, where {@link KnownDefence#mayBeRun} allows it
 * @param computed the honest rows and those that the b workers computed themselves, if they did:
 *     where they are drawn anew at each step
 */
public record AdversaryView(
    Proposals honest,
    ImmutableSortedSet<Integer> byzantine,
    Cohort cohort,
    KnownDefence defence,
    Proposals computed) {
  /** Where the b workers compute nothing. */
  public AdversaryView(
      Proposals honest,
      ImmutableSortedSet<Integer> byzantine,
      Cohort cohort,
      KnownDefence defence) {
    this(honest, byzantine, cohort, defence, honest);
  }

  /** Checks that nobody is both honest and Byzantine. */
  public AdversaryView {
    for (int i = 0; i < honest.count(); i++) {
      if (byzantine.contains(honest.worker(i))) {
        throw new IllegalArgumentException(
            "byzantine: expected no worker of an honest row, got " + honest.worker(i));
      }
    }
  }

  /** Returns the same view with copies of a device's rows, for trials on arrays. */
  AdversaryView onHeap() {
    if (honest.space().isHeap()) {
      return this;
    }
    return new AdversaryView(
        honest.withRows(honest.rows()),
        byzantine,
        cohort,
        defence,
        computed.withRows(computed.rows()));
  }

  /**
   * Records a number of this step as {@code attack/NAME}; see {@link Proposals#note(String,
   * double)}.
   */
  public void note(String name, double value) {
    honest.note(name, value);
  }

  /** Records a number for each forged row. {@code honest().note} does so for the honest rows. */
  public void note(String name, double[] values) {
    honest.noteSink().addEach(name, Ints.toArray(byzantine), values);
  }
}
