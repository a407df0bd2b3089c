package dev.garrison.runner.trainers.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.cluster.WorkerResult;
import dev.garrison.cluster.codec.Payload;
import dev.garrison.runner.cli.Request;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.scenarios.Runs;
import dev.garrison.testing.Outcome;
import java.util.List;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class IdleWorkersTest {
  private static final String RUN =
      "--dataset blobs --model jvm-logistic --aggregator median --f 1 --lr 1 --max-step 3"
          + " --checkpoint-dir - --nb-workers ";
  private static final String DELTAS = " --local-steps 1 --local-learning-rate 0.1";

  private static IdleWorkers watching(String options) {
    RunConfig config = RunConfig.of(Request.arguments((RUN + options).split(" ")));
    return new IdleWorkers(config, new FakePool(config.population().workers()), _ -> false);
  }

  private static void step(IdleWorkers idle, long step, int workers, IntPredicate isIdle) {
    idle.noteStep(
        step,
        IntStream.range(0, workers)
            .mapToObj(id -> {
              float[] row = {-0f, isIdle.test(id) ? 0 : Float.MIN_VALUE};
              return new WorkerResult(id, new Payload.Floats(row), 0, new float[0]);
            })
            .toList());
  }

  private static String finding(IdleWorkers idle) {
    return idle.warning().orElseThrow().replaceAll(", which .*", "");
  }

  @Test
  void namesThoseThatAreIdleInMostRounds() {
    IdleWorkers idle = watching(4 + DELTAS);
    for (int step = 0; step < 4; step++) {
      int now = step;
      step(idle, step, 4, id -> id <= now);
    }
    assertEquals("Workers 0 and 1 sent no change in 7 of their 8 rounds in total", finding(idle));
    idle.forget(0);
    assertEquals("Worker 1 sent no change in 3 of 4 rounds", finding(idle));
  }

  @Test
  void aLongListIsCutAndAResumedRunSaysWhereItBegan() {
    IdleWorkers idle = watching(30 + DELTAS);
    step(idle, 20, 25, _ -> true);
    assertEquals(
        "Workers 0, 1, 2, 3, 4, 5, 6, 7, 8, 9 and 15 more sent no change in 1 of 1 rounds after step 20",
        finding(idle));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", DELTAS + " --attack huge --nb-real-byz-workers 1"})
  void zerosAfterAChangeAreNoFaultOfGradientsOrUnderAttack(String options) {
    IdleWorkers idle = watching(3 + options);
    for (int step = 0; step < 4; step++) {
      int now = step;
      step(idle, step, 3, _ -> now != 2);
    }
    assertEquals(Optional.empty(), idle.warning());
  }

  private static String warnings(String options) {
    Outcome outcome = Runs.run(List.of((RUN + options).split(" ")));
    assertEquals(0, outcome.status(), outcome.err());
    return outcome.out() + outcome.err();
  }

  @ParameterizedTest
  @ValueSource(strings = {"", " --codec sign,zero:silent"})
  void aRunWarnsOfARateThatChangesNoWeight(String codec) {
    String said = warnings("3 --local-steps 1 --local-learning-rate 0" + codec);
    assertTrue(said.contains("Workers 0, 1 and 2 sent no change in 3 of 3 rounds"), said);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        " --attack zero --nb-real-byz-workers 1",
        " --local-attack blind-inversion,factor:0 --nb-local-byz-workers 1"
      })
  void simulatedAttackersAreNotBlamed(String attack) {
    String said = warnings(3 + DELTAS + attack);
    assertFalse(said.contains("no change"), said);
  }
}
