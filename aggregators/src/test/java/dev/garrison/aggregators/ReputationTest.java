package dev.garrison.aggregators;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ReputationTest extends PreAggregatorContract {
  private static final String LYING = "1; 2; 3; 4; 900";
  private static final String HONEST = "1; 2; 3; 4; 2.5";

  ReputationTest() {
    super(cohort -> new Reputation(cohort, () -> 1, 0.5, 50, true), 0x454d3232);
  }

  @Override
  protected double[][] oracle(double[][] rows, int f, long step) {
    return rows;
  }

  /** The number of rows that pass at each step. */
  private static String passed(Reputation ledger, String rows, int steps) {
    return IntStream.range(0, steps)
        .mapToObj(step -> "" + ledger.apply(Proposals.of(Rows.parse(rows))).count())
        .collect(Collectors.joining());
  }

  private static Reputation ledger(int needed, boolean act) {
    return new Reputation(new Cohort(5, 1), () -> needed, 0.5, 3, act);
  }

  @Test
  void evictsAtTheSeventhStepAndReadmitsAfterProbation() {
    Reputation ledger = ledger(3, true);
    assertEquals("5555554", passed(ledger, LYING, 7));
    assertEquals(Math.pow(0.9, 7), ledger.standing(4).score(), 1e-6);
    Reputation resumed = ledger(3, true);
    resumed.restore(ledger.state());
    assertEquals("4".repeat(22) + "5", passed(resumed, HONEST, 23));
  }

  @Test
  void aFailedProbationDoublesThePenalty() {
    Reputation ledger = ledger(3, true);
    passed(ledger, LYING, 7 + 3 + 20);
    assertEquals(2, ledger.standing(4).strikes());
    assertEquals("4".repeat(25) + "5", passed(ledger, HONEST, 26));
  }

  @Test
  void onlyNotesWhatTheRuleCannotSpare() {
    for (Reputation ledger : List.of(ledger(5, true), ledger(3, false))) {
      assertEquals("5".repeat(8), passed(ledger, LYING, 8));
      assertEquals(Ledger.Status.EVICTED, ledger.standing(4).status());
    }
    assertEquals("55555544", passed(ledger(1, true), "1; 2; 3; NaN; NaN", 8));
  }

  @Test
  void weighsWhatTheServerNotes() {
    Reputation ledger = ledger(3, true);
    passed(ledger, HONEST, 1);
    ledger.note(Set.of(0), Set.of(1), Set.of(2));
    passed(ledger, HONEST, 1);
    assertArrayEquals(
        new double[] {0.96, 0.975, 0.9, 1},
        IntStream.range(0, 4).mapToDouble(id -> ledger.standing(id).score()).toArray(),
        1e-6);
  }
}
