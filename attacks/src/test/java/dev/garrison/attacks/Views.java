package dev.garrison.attacks;

import static org.junit.jupiter.api.Assertions.fail;

import com.google.common.collect.ImmutableSortedSet;
import dev.garrison.aggregators.Aggregator;
import dev.garrison.aggregators.Cohort;
import dev.garrison.aggregators.Proposals;
import dev.garrison.aggregators.space.Row;
import dev.garrison.aggregators.space.RowSpace;
import java.util.Arrays;
import java.util.TreeSet;

/** What adversaries of tests see. */
final class Views {
  /** Where the honest rows of the views that are built in this scope lie. */
  static final ScopedValue<RowSpace> SPACE = ScopedValue.newInstance();

  private Views() {}

  private static Proposals placed(Proposals honest) {
    if (!SPACE.isBound() || !honest.space().isHeap()) {
      return honest;
    }
    return honest.withHandles(
        Arrays.stream(honest.handles())
            .map(row -> KeptRow.moved(row, SPACE.get()))
            .toArray(Row[]::new));
  }

  /** The Byzantine workers are those of n that gave no honest row. */
  static AdversaryView of(Proposals honest, Cohort cohort, Aggregator defence) {
    return of(honest, cohort, new KnownDefence(defence));
  }

  /** The same for a defence that may have a twin. */
  static AdversaryView of(Proposals honest, Cohort cohort, KnownDefence defence) {
    TreeSet<Integer> byzantine = new TreeSet<>();
    for (int id = 0; id < cohort.n(); id++) {
      byzantine.add(id);
    }
    for (int i = 0; i < honest.count(); i++) {
      byzantine.remove(honest.worker(i));
    }
    return new AdversaryView(placed(honest), ImmutableSortedSet.copyOf(byzantine), cohort, defence);
  }

  /** The row that an attack forges for one Byzantine worker, without running a defence. */
  static float[] forged(Attack attack, float[]... honest) {
    float[][] forged = new float[1][honest[0].length];
    ((ColludingAttack) attack)
        .forge(
            of(
                Proposals.of(honest),
                new Cohort(honest.length + 1, 1),
                (rows, out) -> fail("the defence ran")),
            forged);
    return forged[0];
  }
}
