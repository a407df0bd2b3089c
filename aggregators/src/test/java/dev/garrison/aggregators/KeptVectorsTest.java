package dev.garrison.aggregators;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.garrison.aggregators.redundancy.Copies;
import dev.garrison.aggregators.redundancy.Distinct;
import dev.garrison.core.Bindings;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.Stateful;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class KeptVectorsTest {
  private static final int N = 12;
  private static final int D = 101;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "centered-clipping",
        "fldetector,pairs:3",
        "foolsgold",
        "in-parts,rule:foolsgold",
        "in-parts,rule:median",
        "kardam",
        "scc",
        "server-momentum"
      })
  void aDefenceDeclaresTheVectorsThatItsStateComesToHold(String name) {
    try (PluginRegistry registry =
        PluginRegistry.load(List.of(Aggregator.KIND, PreAggregator.KIND), List.of())) {
      Cohort cohort = new Cohort(N, 1);
      Bindings bindings =
          HostBindings.of(N, cohort)
              .with(Copies.class, new Distinct().copies(N))
              .with(PluginRegistry.class, registry);
      PluginSpec spec = PluginSpec.parse(name);
      Aggregator defence =
          registry.knows(Aggregator.KIND, spec.name())
              ? registry.create(Aggregator.KIND, spec, bindings)
              : new Pipeline(
                  List.of(registry.create(PreAggregator.KIND, spec, bindings)),
                  new Median(cohort, Weights.equal()));
      for (int step = 0; step < 30; step++) {
        int[] workers = IntStream.range(0, N).toArray();
        defence.aggregate(new Proposals(step, workers, Rows.random(step, N, D)), new float[D]);
      }
      Stateful part = Pipeline.statefulParts(defence).get(0);
      long held = part.state().values().stream().filter(kept -> kept.length == D).count();
      // Worker 0 is always in the first part, so the second part's rule never hears it
      assertEquals(name.endsWith(":foolsgold") ? held + 1 : held, part.keptVectors(N));
    }
  }
}
