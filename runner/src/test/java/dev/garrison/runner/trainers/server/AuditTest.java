package dev.garrison.runner.trainers.server;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import dev.garrison.aggregators.Disagreement;
import dev.garrison.attacks.BitFlip;
import dev.garrison.attacks.LocalAttack;
import dev.garrison.cluster.StepRequest;
import dev.garrison.cluster.StepResults;
import dev.garrison.cluster.WorkerResult;
import dev.garrison.core.Seed;
import dev.garrison.experiments.Parameters;
import dev.garrison.runner.config.AuditOptions;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AuditTest {
  private static final int WORKERS = 11;

  private final Parameters parameters = Parameters.copyOf(new float[1]);

  @AfterEach
  void close() {
    parameters.close();
  }

  private static Audit audit(ComputingPool pool, double share, int declared, long seed) {
    return new Audit(
        pool,
        WORKERS,
        new AuditOptions(share, 2),
        declared,
        left -> left < WORKERS - 4,
        new Seed(seed));
  }

  private Audit.Outcome step(ComputingPool pool, Audit audit, long step) {
    StepRequest request = StepRequest.of(step, parameters).without(audit.excluded(), WORKERS);
    try (StepResults round = pool.step(request)) {
      return audit.check(request, round.answers());
    }
  }

  private static void assertClean(long step, Audit.Outcome outcome) {
    for (WorkerResult answer : outcome.answers()) {
      assertArrayEquals(ComputingPool.gradient(answer.worker(), step), answer.row());
    }
  }

  private static LocalAttack adding(float what) {
    return new LocalAttack() {
      @Override
      public boolean tamper(long step, float[] proposal) {
        proposal[3] += what;
        return true;
      }
    };
  }

  /**
   * A worker that errs in one of a hundred computations, all of which are checked: the 99th
   * percentile of the steps until it is found is ln(0.01) / ln(0.99²) = 230.
   */
  @Test
  @Tag("gate")
  void findsABrokenMachineInThePredictedTimeAndAccusesNobodyElse() {
    int found = 0;
    for (long seed = 0; seed < 100; seed++) {
      int broken = (int) (seed % WORKERS);
      ComputingPool pool =
          new ComputingPool(WORKERS)
              .with(
                  broken,
                  new BitFlip(
                      0.01, BitFlip.Bits.ANY, BitFlip.Where.ROW, new Seed(seed).derive("fault")));
      Audit audit = audit(pool, 1, 1, seed);
      List<Disagreement> faults = new ArrayList<>();
      for (long step = 0; step < 230; step++) {
        Audit.Outcome outcome = step(pool, audit, step);
        assertClean(step, outcome);
        faults.addAll(outcome.disagreements());
      }
      assertTrue(faults.stream().allMatch(fault -> fault.worker() == broken), "seed " + seed);
      assertTrue(faults.stream().allMatch(fault -> fault.coordinates() == 1));
      found += faults.isEmpty() ? 0 : 1;
    }
    assertTrue(found >= 95, found + " of 100");
  }

  @Test
  void costsAShareOfGradientsMore() {
    ComputingPool pool = new ComputingPool(WORKERS);
    Audit audit = audit(pool, 0.1, 1, 4);
    for (long step = 0; step < 2000; step++) {
      step(pool, audit, step);
    }
    assertEquals(1.1, pool.computed / (2000.0 * WORKERS), 0.02);
  }

  /** With f = 2 three answers must agree, so two colluders cannot frame an honest worker. */
  @Test
  void colludersAreFoundAndFrameNobody() {
    ComputingPool pool = new ComputingPool(WORKERS).with(2, adding(1)).with(7, adding(1));
    Audit audit = audit(pool, 1, 2, 3);
    Audit.Outcome first = step(pool, audit, 0);
    assertClean(0, first);
    assertEquals(WORKERS, first.answers().size());
    assertTrue(
        first.disagreements().stream()
            .allMatch(fault -> fault.worker() == 2 || fault.worker() == 7));
    assertEquals(1, first.disagreements().get(0).largest(), 1e-6);
    assertEquals(ImmutableSet.of(), audit.excluded(), "two steps, not two faults");
    step(pool, audit, 1);
    assertEquals(ImmutableSet.of(2, 7), audit.excluded());

    Audit.Outcome second = step(pool, audit, 2);
    assertEquals(WORKERS - 2, second.answers().size());
    assertEquals(ImmutableList.of(), second.disagreements());
  }

  @Test
  void whatNobodyConfirmsIsLeftOut() {
    ComputingPool pool = new ComputingPool(WORKERS);
    for (int worker = 0; worker < WORKERS; worker++) {
      pool.with(worker, adding(worker + 1));
    }
    Audit.Outcome outcome = step(pool, audit(pool, 1, 1, 3), 0);
    assertEquals(ImmutableList.of(), outcome.answers());
    assertEquals(WORKERS, outcome.disagreements().size());
    assertTrue(
        outcome.disagreements().stream()
            .allMatch(one -> one.verdict() == Disagreement.Verdict.UNDECIDED));
  }

  /** Without it the rule could not go on, and its gradients are mended anyway. */
  @Test
  void aWorkerThatTheRuleNeedsStaysInTheRun() {
    ComputingPool pool = new ComputingPool(WORKERS).with(4, adding(1));
    Audit audit = new Audit(pool, WORKERS, new AuditOptions(1, 1), 1, gone -> false, new Seed(3));
    for (long step = 0; step < 3; step++) {
      Audit.Outcome outcome = step(pool, audit, step);
      assertEquals(WORKERS, outcome.answers().size());
      assertClean(step, outcome);
    }
    assertEquals(ImmutableSet.of(), audit.excluded());
  }

  @Test
  void whoWasProvenWrongStaysSoWhenTheRunGoesOn() {
    ComputingPool pool = new ComputingPool(WORKERS).with(4, adding(1));
    Audit audit = audit(pool, 1, 1, 3);
    step(pool, audit, 0);
    step(pool, audit, 1);
    Audit resumed = audit(pool, 1, 1, 3);
    resumed.restore(audit.state());
    assertEquals(ImmutableSet.of(4), resumed.excluded());
  }

  @ParameterizedTest
  @CsvSource({"1, 1e-6", "1, 1000", "0.01, 1000"})
  void aWorkerThatClaimsAnotherProcessorIsNeitherAccusedNorBelieved(double share, float error) {
    ComputingPool pool = new ComputingPool(WORKERS).with(0, adding(error));
    pool.hashes.put(0, 7L);
    Audit audit = audit(pool, share, 1, 1);
    for (long step = 0; step < 20; step++) {
      Audit.Outcome outcome = step(pool, audit, step);
      assertClean(step, outcome);
      assertEquals(WORKERS, outcome.answers().size());
      assertEquals(List.of(), outcome.disagreements());
    }
  }

  @Test
  void aClaimOfAnotherProcessorShieldsNoAccomplice() {
    for (long seed = 0; seed < 50; seed++) {
      ComputingPool pool = new ComputingPool(WORKERS).with(0, adding(1)).with(4, adding(1));
      pool.hashes.put(0, 7L);
      Audit.Outcome outcome = step(pool, audit(pool, 1, 2, seed), 0);
      assertClean(0, outcome);
      assertEquals(
          List.of(4),
          outcome.disagreements().stream().map(Disagreement::worker).distinct().toList());
    }
  }

  @Test
  void nobodyIsAccusedWhereTooFewRoundAlike() {
    ComputingPool pool = new ComputingPool(WORKERS).with(3, adding(1e-6f));
    IntStream.range(0, WORKERS).forEach(worker -> pool.hashes.put(worker, (long) worker));
    assertEquals(List.of(), step(pool, audit(pool, 1, 1, 1), 0).disagreements());
  }
}
