package dev.garrison.aggregators;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.aggregators.redundancy.Copies;
import dev.garrison.aggregators.redundancy.Cyclic;
import dev.garrison.aggregators.redundancy.Groups;
import dev.garrison.core.ParameterRanges;
import dev.garrison.core.PluginDescription;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.UserException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RulesTest {
  @Test
  void buildsByNameOrClassWithDefaults() {
    float[][] rows = Rows.parse("1; 2; 3; 6; 100");
    assertArrayEquals(new float[] {2}, Rules.of("multi-krum,m:1", 5, 1).aggregate(rows));
    assertArrayEquals(new float[] {3}, Rules.of(Median.class, 5, 1).aggregate(rows));
    assertArrayEquals(new float[] {1.8f}, Rules.of("clipping average", 5, 1).aggregate(rows));
  }

  @Test
  void refusesMoreByzantineWorkersThanWorkers() {
    assertEquals(
        "needs f <= n, got n=3, f=9",
        assertThrows(IllegalArgumentException.class, () -> new Cohort(3, 9)).getMessage());
  }

  /** Equal rows are their own aggregate, except for the rules that are named. */
  @Test
  void everyRuleAndPreAggregatorWorksWithAContext() {
    float[][] rows = new float[15][];
    Arrays.setAll(rows, i -> new float[] {0.25f, -0.25f});
    RuleContext context =
        RuleContext.of(15, 1)
            .withTrustedWorkers(3)
            .withTrustedGradient(
                HostBindings.withToyLoss((step, out) -> System.arraycopy(rows[0], 0, out, 0, 2)))
            .withParameters(ServerAggregatorContract.SERVER)
            .with(Copies.class, new Groups(3).copies(15));
    Map<String, Float> others =
        Map.of("majority-vote", 1f, "foolsgold", 0f, "server-momentum median", 0.025f);
    PluginRegistry registry = context.get(PluginRegistry.class);
    Stream.concat(
            registry.list(Aggregator.KIND).stream().map(PluginDescription::name),
            registry.list(PreAggregator.KIND).stream().map(step -> step.name() + " median"))
        .filter(spec -> !spec.equals("decode"))
        .map(spec -> spec.equals("robust-learning-rate") ? spec + ",theta:2" : spec)
        .forEach(spec -> {
          float value = others.getOrDefault(spec, 0.25f);
          // Means round
          assertArrayEquals(
              new float[] {value, -value}, Rules.of(spec, context).aggregate(rows), 1e-6f, spec);
        });
    Copies code = new Cyclic(1, false).copies(15);
    Arrays.fill(rows, new float[] {(float) code.code().stream().mapToDouble(w -> 2 * w).sum()});
    rows[4] = new float[] {77};
    assertArrayEquals(
        new float[] {2},
        Rules.of("decode", context.with(Copies.class, code)).aggregate(rows),
        1e-5f);
  }

  @Test
  void usesTheTrustedWorkerAndTheWeights() {
    float[][] rows = Rows.parse("1; 3; 9");
    assertArrayEquals(new float[] {2}, Rules.of("monna,trusted:0", 3, 1).aggregate(rows));
    assertArrayEquals(new float[] {6}, Rules.of(Monna.class, 3, 1, "trusted:2").aggregate(rows));
    assertArrayEquals(
        new float[] {5.5f},
        Rules.of("average", RuleContext.of(3, 0).withWeights(1, 1, 2)).aggregate(rows));
  }

  @Test
  void aRuleInsideAnotherSeesTheLayers() {
    float[][] rows = Rows.parse("1 1 9 9; 2 1 1 1; 1 2 2 1; 9 9 1 2; 2 2 2 2");
    RuleContext layers =
        RuleContext.of(5, 1)
            .withRanges(d ->
                List.of(
                    new ParameterRanges.Span(0, 2, true), new ParameterRanges.Span(2, d, true)));
    float[] expected = Rules.of("lasa", layers).aggregate(rows);
    assertFalse(Arrays.equals(expected, Rules.of("lasa", 5, 1).aggregate(rows)));
    assertArrayEquals(expected, Rules.of("in-parts,parts:1,rule:lasa", layers).aggregate(rows));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "monna | 1 | monna: needs a trusted worker from 0 to 14; name one, like monna,trusted:0",
        "monna,trusted:15 | 1 | from 0 to 14",
        "fltrust | 1 | pass a RuleContext with(TrustedGradient.class, ...)",
        "gas,rule:fltrust | 1 | that is not available here, so take another aggregator",
        "gas,rule:bulyan,p:2 | 2 | gas: counts all workers alike",
        "nnm median | 2 | no pre-aggregator but clipping respects them",
        "in-parts | 1 | with rule:multi-krum and parts:2, a part has 7 of the 15 proposals"
      })
  void saysWhatIsMissingOrWouldBeIgnored(String spec, long firstWeight, String message) {
    RuleContext context =
        RuleContext.of(15, 3)
            .withWeights(LongStream.range(0, 15).map(id -> id == 0 ? firstWeight : 1).toArray());
    String said = assertThrows(UserException.class, () -> Rules.of(spec, context)).getMessage();
    assertTrue(said.contains(message), said);
  }
}
