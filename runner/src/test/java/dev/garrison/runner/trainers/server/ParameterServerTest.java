package dev.garrison.runner.trainers.server;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import dev.garrison.aggregators.Aggregator;
import dev.garrison.aggregators.Average;
import dev.garrison.aggregators.Cohort;
import dev.garrison.aggregators.Median;
import dev.garrison.aggregators.Weights;
import dev.garrison.aggregators.space.RowSpace;
import dev.garrison.cluster.Change;
import dev.garrison.cluster.LocalWork;
import dev.garrison.cluster.WorkerCounts;
import dev.garrison.cluster.codec.Float32;
import dev.garrison.core.Seed;
import dev.garrison.runner.config.DrawnWorkers;
import dev.garrison.runner.config.Participation;
import dev.garrison.runner.optimizers.ServerGraph;
import dev.garrison.runner.optimizers.Sgd;
import dev.garrison.runner.schedules.Fixed;
import dev.garrison.runner.trainers.StepReport;
import dev.garrison.runner.trainers.StopSignal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** What the server makes of what workers send, with workers that send what the test says. */
class ParameterServerTest {
  private static final int WORKERS = 4;
  private static final RoundPlan GRADIENTS =
      new RoundPlan(new DrawnWorkers(WORKERS, WORKERS, new Seed(1)), 0, Optional.empty(), 0);

  private final ServerGraph graph = new ServerGraph(new Sgd(), 2, 1);
  private final StopSignal stop = new StopSignal();
  private final FakePool pool = new FakePool(WORKERS);
  private final List<StepReport> reports = new ArrayList<>();

  @AfterEach
  void close() {
    graph.close();
  }

  /** At (10, 20), with a learning rate of 0.5. */
  private ParameterServer server(RoundPlan rounds, Aggregator rule) {
    graph.initialize(new float[] {10, 20});
    return new ParameterServer(
        pool,
        rounds,
        Optional.empty(),
        () -> rule,
        Optional.empty(),
        Optional.empty(),
        new ServerModel(new Sgd(), new Fixed(0.5f), graph, Optional.empty()),
        RowSpace.heap(),
        new Float32(),
        Optional.empty(),
        new HonestLoss(ImmutableSet.of(), 0),
        0,
        stop,
        Optional.empty());
  }

  private static Aggregator average() {
    return new Average(new Cohort(WORKERS, 0), Weights.equal());
  }

  private boolean advance(ParameterServer server) {
    return server.advance(
        (report, step) -> {
          reports.add(report);
          return true;
        },
        round -> Optional.empty());
  }

  private static float[] parameters(ParameterServer server) {
    float[] values = new float[2];
    server.parameters().copyTo(values);
    return values;
  }

  @Test
  void appliesWhatTheRuleMakesOfTheProposalsThatCame() {
    try (ParameterServer server = server(GRADIENTS, average())) {
      pool.answer(0, 1, 2, 4).answer(3, 3, 4, 8);
      assertTrue(advance(server));
      assertArrayEquals(new float[] {8.5f, 17}, parameters(server));
      assertEquals(1, server.step());
      StepReport report = reports.get(0);
      assertEquals(2, report.proposals());
      assertEquals(2, report.loss());
      assertEquals(ImmutableList.of(1, 2), report.attendance().missing());
    }
  }

  @Test
  void aStepWithoutEnoughProposalsIsSkippedAndTheWorkersAreToldThatNothingChanged() {
    try (ParameterServer server =
        server(GRADIENTS, new Median(new Cohort(WORKERS, 1), Weights.equal()))) {
      pool.answer(2, 1, 5, 5);
      assertTrue(advance(server));
      assertTrue(reports.get(0).skipped());
      assertArrayEquals(new float[] {10, 20}, parameters(server));
      advance(server);
      assertEquals(Optional.of(new Change.None()), pool.asked.get(1).change());
    }
  }

  @Test
  void lateAndMalformedAnswersAreReportedWithTheStepTheyCameBefore() {
    try (ParameterServer server = server(GRADIENTS, average())) {
      pool.answer(0, 1, 1, 1);
      WorkerCounts fine = new WorkerCounts(1, 0, 0, 0);
      pool.counts =
          ImmutableList.of(fine, new WorkerCounts(0, 1, 1, 0), new WorkerCounts(0, 0, 1, 2), fine);
      advance(server);
      pool.answer(0, 1, 1, 1);
      advance(server);
      assertEquals(ImmutableList.of(1), reports.get(0).attendance().late());
      assertEquals(ImmutableList.of(2), reports.get(0).attendance().malformed());
      assertEquals(ImmutableList.of(), reports.get(1).attendance().late());
      assertEquals(ImmutableList.of(), reports.get(1).attendance().malformed());
    }
  }

  @Test
  void aWorkerCountsAsMuchAsItsWeight() {
    Aggregator rule = new Average(new Cohort(WORKERS, 0), Weights.of(3, 1, 1, 1));
    try (ParameterServer server = server(GRADIENTS, rule)) {
      pool.answer(0, 1, 4, 0).answer(1, 1, 0, 8);
      advance(server);
      // (3 · (4, 0) + (0, 8)) / 4 = (3, 2)
      assertArrayEquals(new float[] {8.5f, 19}, parameters(server));
    }
  }

  @Test
  void workersThatWereNotDrawnAreNotMissed() {
    Participation two = new DrawnWorkers(WORKERS, 2, new Seed(1));
    RoundPlan rounds = new RoundPlan(two, 3, Optional.of(new Fixed(0.25f)), 0);
    try (ParameterServer server = server(rounds, average())) {
      for (long step = 0; step < 20; step++) {
        ImmutableSet<Integer> drawn = two.at(step).orElseThrow();
        int first = drawn.iterator().next();
        pool.answer(first, 1, 0, 0);
        advance(server);
        assertEquals(two.at(step), pool.asked.get((int) step).participants());
        assertEquals(new LocalWork(3, 0.25f, 0, 0), pool.asked.get((int) step).work());
        assertEquals(
            drawn.stream().filter(id -> id != first).toList(),
            reports.get((int) step).attendance().missing());
      }
    }
  }

  @Test
  void aRunThatIsToEndDoesWithoutAStepThatNobodyAnswered() {
    try (ParameterServer server = server(GRADIENTS, average())) {
      stop.ask();
      assertFalse(advance(server));
      assertEquals(0, server.step());
      assertEquals(List.of(), reports);
    }
  }
}
