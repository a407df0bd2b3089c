package dev.garrison.runner.scenarios;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.cluster.WorkerCounts;
import dev.garrison.runner.cli.Request;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.config.Windows;
import dev.garrison.runner.records.WorkerTotals;
import dev.garrison.runner.state.Checkpoint;
import dev.garrison.runner.trainers.StepReport;
import dev.garrison.runner.trainers.server.AsynchronousTrainer;
import dev.garrison.runner.training.Training;
import dev.garrison.testing.Outcome;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Whose proposals count at an asynchronous server, and how much. */
class FairBuffersTest {
  private static final String TINY =
      "--dataset blobs,features:4,classes:3 --model jvm-logistic --batch-size 4 --lr 0.1 ";
  private static final String RUN = TINY + "--trainer asynchronous ";
  private static final String SILENT =
      "--nb-workers 10 --f 2 --aggregator median --attack silent --nb-real-byz-workers 1";

  @Test
  void aStalenessLimitShutsNobodyOutAndDropsAreCounted() {
    String command =
        RUN
            + "--nb-workers 10 --aggregator average --buffer 2 --max-staleness 2 --max-step 400 --evaluation-delta -1 --no-progress --checkpoint-dir -";
    for (WorkerTotals worker :
        Training.run(RunConfig.of(Request.arguments(RunFiles.words(command)))).workers()) {
      // Nobody gets more than two turns ahead
      assertEquals(80, (double) worker.onTime(), 2);
      assertTrue(worker.late() > 0, worker.toString());
      assertEquals(0, worker.missing());
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "--attack silent --nb-real-byz-workers 1 --byzantine-ids 3",
        "--attack garbage --nb-real-byz-workers 1 --byzantine-ids 3",
        "--attack reverse --nb-real-byz-workers 1 --local-attack silent --nb-local-byz-workers 1 --local-attack-ids 3"
      })
  void aWorkerWithoutAnAnswerTakesNoPlaceAlsoAfterAResume(String attack) {
    String command = RUN + "--nb-workers 10 --f 2 --aggregator median --pace 1=3 " + attack;
    try (Stepper whole = new Stepper(command).start().advance(5);
        Checkpoint saved = whole.checkpoint();
        Stepper resumed = new Stepper(command)) {
      resumed.trainer.restore(saved, false);
      assertArrayEquals(whole.advance(7).model(), resumed.advance(7).model());
      assertEquals(onTime(whole), onTime(resumed));
      assertTrue(whole.reports.stream().allMatch(step -> step.proposals() == 5 && !step.skipped()));
      assertEquals(
          List.of(3),
          whole.reports.stream()
              .flatMap(step -> step.attendance().missing().stream())
              .distinct()
              .toList());
    }
  }

  private static List<Long> onTime(Stepper run) {
    return run.trainer.counts().stream().map(WorkerCounts::onTime).toList();
  }

  @Test
  void aBufferOfAllDoesNotWaitForASilentWorker() {
    assertArrayEquals(
        Stepper.train(TINY + SILENT, 4), Stepper.train(RUN + SILENT + " --buffer 10", 4));
  }

  /** At rate 0 both runs have the same rows at every step. */
  @ParameterizedTest
  @ValueSource(strings = {"krum", "multi-krum", "cge", "median"})
  void stalenessShortensTheAggregateAndSwaysNoChoice(String rule) {
    String command =
        RUN.replace("0.1", "0")
            + "--nb-workers 11 --f 2 --buffer 7 --pace 3=4 --aggregator "
            + rule;
    try (Stepper plain = new Stepper(command).start().advance(20);
        Stepper damped = new Stepper(command + " --staleness-power 1").start().advance(20)) {
      Windows clock = new Windows(plain.parts.config());
      for (StepReport expected : plain.reports) {
        int step = (int) expected.step() - 1;
        assertEquals(expected.attendance(), damped.reports.get(step).attendance());
        double weight =
            clock.window(step).versions().entrySet().stream()
                .filter(row -> !expected.attendance().excluded().contains(row.getKey()))
                .mapToDouble(row -> 1.0 / (1 + step - row.getValue()))
                .average()
                .orElseThrow();
        // Floats
        assertEquals(
            weight, damped.reports.get(step).gradientNorm() / expected.gradientNorm(), 1e-6);
      }
    }
  }

  @Test
  void theTrainersClassNameMeansWhatItsNameDoes() {
    String rest = " --nb-workers 7 --aggregator median";
    assertArrayEquals(
        Stepper.train(RUN + rest, 3),
        Stepper.train(TINY + "--trainer " + AsynchronousTrainer.class.getName() + rest, 3));
  }

  /** The least accuracy lies between that of fair turns and that of turns in the order of ids. */
  @ParameterizedTest
  @Tag("long")
  @CsvSource({
    "0.75, --partition sorted --nb-workers 10 --aggregator average --lr 0.05 --max-step 400 --buffer 2 --max-staleness 2",
    "0.75, --partition sorted --nb-workers 10 --aggregator average --lr 0.05 --max-step 400 --max-staleness 0",
    "0.70, --lr 0.1 --max-step 100 " + SILENT
  })
  void learnsFromAllWorkers(double least, String more) {
    String command =
        "--model jvm-logistic --checkpoint-dir - --evaluation-delta -1 "
            + more
            + " --trainer asynchronous";
    Outcome fair = Runs.run(RunFiles.words(command));
    assertTrue(fair.result("top1-X-acc") > least, fair.out());
  }
}
