package dev.garrison.runner.trainers;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.garrison.core.PluginRegistry;
import dev.garrison.core.UserException;
import dev.garrison.runner.cli.Request;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.training.Kinds;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class EqualBitsTest {
  private static final PluginRegistry REGISTRY = PluginRegistry.load(Kinds.ALL, List.of());
  private static final String VOTE = "median --assignment groups,size:3 --pre-aggregator vote";

  private static final String SERVERS =
      " --transport tensorflow --client {\"ps\":[\"127.0.0.1:7000\"],\"workers\":[\"127.0.0.1:7001\"]}";

  private static RunConfig config(String rule) {
    return RunConfig.of(
        Request.arguments(("--use-gpu --nb-workers 9 --aggregator " + rule).split(" ")));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "median --audit 1",
        "dev.garrison.aggregators.redundancy.Decode --assignment cyclic,s:1",
        "decode --assignment cyclic,s:1",
        VOTE,
        VOTE + ",tolerance:0.0"
      })
  void comparingBitsIsRefusedOnlyOnTheGpusOfTensorFlowsServers(String rule) {
    RunConfig config = config(rule + SERVERS);
    assertEquals(
        Optional.of("use-gpu"),
        assertThrows(UserException.class, () -> EqualBits.check(REGISTRY, config)).option());
    assertDoesNotThrow(() -> EqualBits.check(REGISTRY, config(rule)));
  }

  @ParameterizedTest
  @ValueSource(strings = {"median", VOTE + ",tolerance:0.001"})
  void otherRunsMayUseOne(String rule) {
    assertDoesNotThrow(() -> EqualBits.check(REGISTRY, config(rule + SERVERS)));
  }
}
