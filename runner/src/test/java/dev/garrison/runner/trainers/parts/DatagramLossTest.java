package dev.garrison.runner.trainers.parts;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.aggregators.Aggregator;
import dev.garrison.aggregators.Cohort;
import dev.garrison.cluster.WorkerCounts;
import dev.garrison.core.PluginRegistry;
import dev.garrison.runner.cli.Request;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.training.Kinds;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DatagramLossTest {
  private static RunConfig config(String options) {
    return RunConfig.of(
        Request.arguments(
            ("--server {\"ps\":[\"127.0.0.1:1\"],\"workers\":[\"127.0.0.1:2\"]} --nb-workers 7 --f 1 --udp 7 --aggregator "
                    + options)
                .split(" ", -1)));
  }

  @Test
  void theRulesThatGetNoWarningStandANanInEveryProposal() {
    float[][] rows = new float[7][7];
    for (int i = 0; i < rows.length; i++) {
      Arrays.fill(rows[i], 1);
      rows[i][i] = Float.NaN;
    }
    try (PluginRegistry registry = PluginRegistry.load(Kinds.ALL, List.of())) {
      for (String rule :
          List.of(
              "average-nan",
              "majority-vote",
              "mean-around-median",
              "median",
              "median-of-means",
              "phocas",
              "trimmed-mean")) {
        RunConfig config = config(rule);
        Aggregator built =
            RunRules.rule(
                config,
                config.aggregator(),
                RunRules.context(registry, config, new Cohort(7, 1)),
                List.of());
        assertArrayEquals(
            new float[] {1, 1, 1, 1, 1, 1, 1},
            assertDoesNotThrow(() -> built.aggregate(rows), rule),
            rule);
        assertEquals(Optional.empty(), DatagramLoss.warning(registry, config));
      }
      assertEquals(Optional.empty(), DatagramLoss.warning(registry, config("caf --udp-fill zero")));
      assertTrue(
          DatagramLoss.warning(registry, config("caf"))
              .orElseThrow()
              .contains("to caf; give --udp-fill zero"));
      assertTrue(
          DatagramLoss.warning(registry, config("median --pre-aggregators nnm"))
              .orElseThrow()
              .contains("to nnm"));
    }
  }

  @ParameterizedTest
  @CsvSource({
    "nan, 50, give --udp-fill zero",
    "zero, 1000, firewall",
    "nan, 1000, firewall",
    "zero, 50, other",
    "nan, 2, other"
  })
  void skippedStepsAreBlamedOnDatagramsOnlyIfTheseExplainThem(
      String fill, int lost, String remedy) {
    String cause =
        DatagramLoss.behindSkips(
                config("caf --udp-fill " + fill),
                List.of(new WorkerCounts(40, 0, 0, 0, 1000, lost)),
                38)
            .orElse("other");
    assertTrue(cause.contains(remedy), cause);
  }
}
