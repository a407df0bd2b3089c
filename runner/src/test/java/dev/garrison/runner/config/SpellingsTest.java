package dev.garrison.runner.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.core.PluginRegistry;
import dev.garrison.runner.cli.Request;
import dev.garrison.runner.diagnostics.Cautions;
import dev.garrison.runner.recommendation.ServerClipping;
import dev.garrison.runner.trainers.StopSignal;
import dev.garrison.runner.trainers.TrainerParts;
import dev.garrison.runner.training.Kinds;
import dev.garrison.runner.transport.InProcess;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A run is judged by what was decided, however the options spell it. */
class SpellingsTest {
  private static RunConfig config(String words) {
    return RunConfig.of(
        Request.arguments(("--nb-workers 5 --f 2 --lr 0.1 " + words).split(" ", -1)));
  }

  @ParameterizedTest
  @ValueSource(strings = {"--worker-momentum 0.9", "--optimizer distsgd,momentum:0.9"})
  void plainMomentumGetsItsWarning(String momentum) {
    RunConfig config = config("--pre-aggregators clipping --aggregator tempered " + momentum);
    try (PluginRegistry registry = PluginRegistry.load(Kinds.ALL, List.of());
        TrainerParts parts =
            new TrainerParts(registry, config, new InProcess(config), new StopSignal())) {
      assertEquals(0.9f, parts.config().momentum().beta());
      String warnings = Cautions.of(registry, parts.config()).toString();
      assertTrue(warnings.contains("with plain worker momentum"), warnings);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"0.1", ".1", "1e-1"})
  void aThresholdOfClippingIsSeen(String threshold) {
    String rule = "--aggregator median --pre-aggregators ";
    assertTrue(
        ServerClipping.isFirstIn(
            config(rule + "clipping,threshold:" + threshold).preAggregators()));
    assertFalse(ServerClipping.isFirstIn(config(rule + "nnm").preAggregators()));
  }
}
