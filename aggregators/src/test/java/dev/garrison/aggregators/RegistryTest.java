package dev.garrison.aggregators;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.core.Bindings;
import dev.garrison.core.PluginDescription;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.UserException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class RegistryTest {
  private final PluginRegistry registry =
      PluginRegistry.load(List.of(Aggregator.KIND, PreAggregator.KIND), List.of());

  @AfterEach
  void close() {
    registry.close();
  }

  private Aggregator create(String spec, int n, int f) {
    Bindings bindings =
        Bindings.none().with(Cohort.class, new Cohort(n, f)).with(Weights.class, Weights.equal());
    return registry.create(Aggregator.KIND, PluginSpec.parse(spec), bindings);
  }

  @Test
  void everyRuleIsFoundByItsNames() {
    Map<String, Class<?>> names =
        Map.ofEntries(
            Map.entry("average", Average.class),
            Map.entry("average-nan", AverageNan.class),
            Map.entry("median", Median.class),
            Map.entry("trimmed-mean", TrimmedMean.class),
            Map.entry("trmean", TrimmedMean.class),
            Map.entry("mean-around-median", MeanAroundMedian.class),
            Map.entry("meamed", MeanAroundMedian.class),
            Map.entry("averaged-median", MeanAroundMedian.class),
            Map.entry("krum", Krum.class),
            Map.entry("multi-krum", MultiKrum.class),
            Map.entry("krum-co", MultiKrum.class),
            Map.entry("krum-py", MultiKrum.class),
            Map.entry("krum-tf", MultiKrum.class),
            Map.entry("bulyan", Bulyan.class),
            Map.entry("bulyan-co", Bulyan.class),
            Map.entry("bulyan-py", Bulyan.class));
    names.forEach((name, type) -> assertInstanceOf(type, create(name, 11, 2)));
  }

  @Test
  void everyRuleIsOneFileNamedAsItIsRegistered() {
    for (PluginDescription rule : registry.list(Aggregator.KIND)) {
      String file = String.join("", List.of(rule.name().split("-")));
      assertTrue(
          rule.type().getSimpleName().equalsIgnoreCase(file), rule.name() + " in " + rule.type());
      assertEquals(rule.name(), Requirement.of(rule.type()).rule());
    }
  }

  @Test
  void argumentsReachTheirRules() {
    float[][] rows = Rows.random(71, 11, 60);
    float[] one = new float[60];
    float[] two = new float[60];
    create("multi-krum,m:1", 11, 2).aggregate(Proposals.of(rows), one);
    create("krum", 11, 2).aggregate(Proposals.of(rows), two);
    assertEquals(List.of(one[0], one[59]), List.of(two[0], two[59]));
    create("bulyan,variant:multi-krum", 11, 2).aggregate(Proposals.of(rows), one);
    new Bulyan(new Cohort(11, 2), Bulyan.Variant.MULTI_KRUM).aggregate(Proposals.of(rows), two);
    assertEquals(List.of(one[0], one[59]), List.of(two[0], two[59]));
    PluginSpec clipping = PluginSpec.parse("clipping,threshold:0.5");
    PreAggregator clip = registry.create(PreAggregator.KIND, clipping, Bindings.none());
    assertEquals(0.5f, clip.apply(Proposals.of(new float[] {7})).row(0)[0]);
  }

  @Test
  void mistakesAreExplained() {
    Exception tooSmall = assertThrows(UserException.class, () -> create("krum", 4, 1));
    assertEquals("krum: needs n >= 2f + 3, got n=4, f=1", tooSmall.getMessage());
    Exception m = assertThrows(UserException.class, () -> create("multi-krum,m:10", 11, 2));
    assertEquals("multi-krum: needs 1 <= m <= n - f = 9, got m=10", m.getMessage());
    Exception variant = assertThrows(UserException.class, () -> create("bulyan,variant:x", 11, 2));
    assertEquals(
        "bulyan: argument variant (one of paper, multi-krum, default paper): got \"x\"",
        variant.getMessage());
  }
}
