package dev.garrison.aggregators;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.primitives.Booleans;
import dev.garrison.aggregators.HostileScenarios.Scenario;
import dev.garrison.core.PluginDescription;
import dev.garrison.core.PluginRegistry;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Every rule that takes weights, but average, against hostile rows of any weight: it keeps the
 * promise it makes without weights of rows that came as often as their weights say.
 */
@Tag("gate")
class WeightedHostileRowsTest {
  private static final int N = 11;
  private static final int F = 3;
  private static final int D = 40;

  private static final PluginRegistry REGISTRY =
      PluginRegistry.load(List.of(Aggregator.KIND), List.of());

  private static final List<Scenario> SCENARIOS = HostileScenarios.all(N, F, D);

  @AfterAll
  static void close() {
    REGISTRY.close();
  }

  static Stream<String> rules() {
    return REGISTRY.list(Aggregator.KIND).stream()
        .filter(rule -> rule.provided().contains(Weights.class))
        .map(PluginDescription::name)
        .filter(name -> !name.equals("average"));
  }

  @ParameterizedTest
  @MethodSource("rules")
  void keepsItsPromiseWhateverUpToFRowsHold(String name) {
    for (int seed = 0; seed < 4; seed++) {
      long[] weights = WeightedContract.draw(seed, N, F, 6);
      int heaviest = (int) WeightedContract.heaviest(weights, F);
      Aggregator rule =
          REGISTRY.create(
              Aggregator.KIND,
              HostBindings.spec(name),
              HostBindings.of(N, new Cohort(N, F), Weights.of(weights)));
      double[] before = new double[D];
      for (Scenario scenario : SCENARIOS) {
        float[] out = Rows.filled(D, Float.NaN);
        rule.aggregate(scenario.proposals(), out);
        double[] wide = Rows.wide(new float[][] {out})[0];
        Boolean[] honest = Booleans.asList(scenario.honest()).toArray(Boolean[]::new);
        SeenRows seen =
            new SeenRows(
                Proposals.of(WeightedContract.repeat(scenario.rows(), weights)),
                Booleans.toArray(List.of(WeightedContract.repeat(honest, weights))),
                heaviest);
        assertEquals(
            Optional.empty(),
            RulePromises.BY_NAME.get(name).broken(new Promise.Run(seen, before, wide)),
            scenario.name() + "weights of seed " + seed);
        before = wide;
      }
    }
  }
}
