package dev.garrison.runner.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.core.UserException;
import dev.garrison.runner.cli.Request;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class StepWaitTest {
  @Test
  void secondsMayHaveFractions() {
    StepWait wait = new StepWait("0.25");
    assertEquals(Duration.ofMillis(250), wait.timeout().now());
    assertFalse(wait.isEndless());
  }

  @Test
  void noneIsForEverAndAdaptiveLearns() {
    assertTrue(new StepWait("none").isEndless());
    var adaptive = new StepWait("adaptive").timeout();
    adaptive.took(Duration.ofSeconds(1));
    assertEquals(Duration.ofSeconds(10), adaptive.now());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "--experiment tensors --sites fed | 3600",
        "--dataset shards,file:m.json --server {\"ps\":[\"127.0.0.1:1\"],\"workers\":[\"127.0.0.1:2\"]} --insecure | 3600",
        "--dataset shards,file:m.json | none",
        "--dataset blobs --server {\"ps\":[\"127.0.0.1:1\"],\"workers\":[\"127.0.0.1:2\"]} --insecure | adaptive"
      })
  void onlyWorkersThatCanStandInForEachOtherFollowTheFasterHalf(String options, String expected) {
    String[] words = (options + " --nb-workers 3 --aggregator average --lr 1").split(" ", -1);
    Request.Run run = (Request.Run) Request.read(warning -> {}, words).action();
    assertEquals(expected, run.config().behaviour().stepWait().text());
  }

  @ParameterizedTest
  @ValueSource(strings = {"0", "-1", "NaN", "1e9", "Infinity", "", "soon", "Adaptive"})
  void anythingElseIsRefused(String text) {
    UserException e = assertThrows(UserException.class, () -> new StepWait(text));
    assertEquals(
        "--step-timeout: expected seconds above 0, adaptive or none, got \"" + text + "\"",
        e.getMessage());
  }
}
