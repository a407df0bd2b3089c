package dev.garrison.runner.defence;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.aggregators.Aggregator;
import dev.garrison.aggregators.Cohort;
import dev.garrison.aggregators.FillsRows;
import dev.garrison.aggregators.KeepsWeights;
import dev.garrison.aggregators.PreAggregator;
import dev.garrison.aggregators.Proposals;
import dev.garrison.aggregators.RowsNeeded;
import dev.garrison.aggregators.RuleContext;
import dev.garrison.aggregators.Rules;
import dev.garrison.aggregators.ServerParameters;
import dev.garrison.aggregators.Traits;
import dev.garrison.aggregators.TrustedGradient;
import dev.garrison.aggregators.redundancy.Copies;
import dev.garrison.core.OptionValues;
import dev.garrison.core.PluginDescription;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.Seed;
import dev.garrison.runner.options.Flags;
import dev.garrison.runner.training.Kinds;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Compares what each bundled stage declares with what it does. A pre-aggregator gets a mean after
 * it.
 */
class DeclaredPropertiesTest {
  private static final int N = 15;
  private static final int F = 2;
  private static final PluginRegistry REGISTRY = PluginRegistry.load(Kinds.ALL, List.of());

  @AfterAll
  static void close() {
    REGISTRY.close();
  }

  static Stream<Named<PluginDescription>> stages() {
    return Stream.of(Aggregator.KIND, PreAggregator.KIND)
        .flatMap(kind -> REGISTRY.list(kind).stream())
        .filter(stage -> stage.type().getName().startsWith("dev.garrison.aggregators."))
        // These compare copies of a batch, and RedundancyTest checks that they return the honest
        // mean
        .filter(stage -> !stage.provided().contains(Copies.class))
        .map(stage -> Named.of(stage.name(), stage));
  }

  /** With the required arguments. A rule around another one is as its inner rule declares. */
  private static String spec(PluginDescription stage) {
    return stage.name()
        + Map.of(
                "monna",
                ",trusted:0",
                "robust-learning-rate",
                ",theta:3",
                "gas",
                ",rule:krum",
                "bucketing",
                ",size:3")
            .getOrDefault(stage.name(), "");
  }

  private static String chain(PluginDescription stage) {
    return spec(stage) + (Aggregator.class.isAssignableFrom(stage.type()) ? "" : " average");
  }

  private static DefenceProperties properties(String chain, int f) {
    OptionValues options = DefenceSpec.parse(chain).options();
    return new DefenceProperties(
        REGISTRY,
        options.all(Flags.PRE_AGGREGATORS.name()).stream().map(PluginSpec::parse).toList(),
        Flags.AGGREGATOR.get(options),
        f);
  }

  /** Its loss is the sum of the parameters. */
  private static final class LinearServer implements ServerParameters, TrustedGradient {
    @Override
    public void copyTo(float[] out) {
      Arrays.fill(out, 1);
    }

    @Override
    public float rate() {
      return 1;
    }

    @Override
    public void compute(long step, float[] out) {
      Arrays.fill(out, 1);
    }

    @Override
    public float loss(float[] at) {
      return (float) IntStream.range(0, at.length).mapToDouble(k -> at[k]).sum();
    }
  }

  private static RuleContext context(int f) {
    return RuleContext.of(REGISTRY, new Cohort(N, f), new Seed(1))
        .with(RowsNeeded.class, () -> 1)
        .withTrustedGradient(new LinearServer())
        .withParameters(new LinearServer());
  }

  private static float[] result(PluginDescription stage, int f, float[][] rows) {
    return Rules.of(chain(stage), context(f)).aggregate(rows);
  }

  /** Values from 1 to 2. */
  private static float[][] rows(int seed) {
    Random random = new Random(seed);
    float[][] rows = new float[N][N];
    for (float[] row : rows) {
      for (int k = 0; k < N; k++) {
        row[k] = random.nextFloat(1, 2);
      }
    }
    return rows;
  }

  /** Each worker sends a coordinate of its own. */
  private static float[][] sparse(int sign) {
    float[][] rows = new float[N][N];
    for (int i = 0; i < N; i++) {
      rows[i][i] = sign * (1 + i / 100f);
    }
    return rows;
  }

  private static DoubleStream values(float[] row) {
    return IntStream.range(0, row.length).mapToDouble(k -> row[k]);
  }

  @ParameterizedTest
  @MethodSource("stages")
  void aStageNeedsDenseRowsExactlyIfItLosesSparseOnes(PluginDescription stage) {
    boolean follows =
        values(result(stage, F, sparse(1))).sum() > 0
            && values(result(stage, F, sparse(-1))).sum() <= 0;
    assertEquals(follows, properties(chain(stage), F).needingDenseRows().isEmpty());
  }

  @ParameterizedTest
  @MethodSource("stages")
  void aStageKeepsItsPromises(PluginDescription stage) {
    if (properties(chain(stage), F).losingRowsToNan().isEmpty()) {
      float[][] rows = rows(1);
      IntStream.range(0, N).forEach(i -> rows[i][i] = Float.NaN);
      assertTrue(
          values(result(stage, F, rows)).allMatch(value -> value >= 1 && value <= 2), "skips NaN");
    }
    if (DefenceProperties.has(stage.type(), Traits.Trait.BOUNDS_COORDINATES)) {
      float[][] rows = rows(2);
      IntStream.range(0, F).forEach(i -> Arrays.fill(rows[i], 1e9f));
      assertTrue(
          values(result(stage, F, rows)).allMatch(value -> value >= 1 && value <= 2),
          "bounds coordinates");
    }
    for (int f : List.of(0, F)) {
      if (properties(chain(stage), f).keepsOutliers()) {
        float[][] rows = rows(3);
        Arrays.fill(rows[0], 1e6f);
        assertTrue(result(stage, f, rows)[0] > 1000, "keeps outliers");
      }
    }
    if (stage.type().isAnnotationPresent(KeepsWeights.class)) {
      float[][] others = rows(5);
      others[0] = rows(4)[0];
      assertArrayEquals(
          step(stage).apply(Proposals.of(rows(4))).row(0),
          step(stage).apply(Proposals.of(others)).row(0),
          "keeps weights");
    }
    if (stage.type().isAnnotationPresent(FillsRows.class)) {
      PreAggregator step = step(stage);
      float[][] rows = sparse(1);
      step.apply(Proposals.of(rows));
      Collections.rotate(Arrays.asList(rows), 1);
      assertTrue(
          values(step.apply(new Proposals(1, IntStream.range(0, N).toArray(), rows)).row(0))
                  .filter(value -> value > 0)
                  .count()
              > 1,
          "fills rows");
    }
  }

  private static PreAggregator step(PluginDescription stage) {
    return context(F).preAggregators(List.of(PluginSpec.parse(spec(stage)))).get(0);
  }

  @ParameterizedTest
  @CsvSource({
    "winsorize caf, 2, winsorize",
    "winsorize caf, 0,",
    "nnm winsorize caf, 2,",
    "winsorize nnm median, 2, winsorize",
    "clipping median, 2, median"
  })
  void onlyAnEarlierStageFillsTheRows(String chain, int f, String misled) {
    assertEquals(
        Optional.ofNullable(misled), properties(chain, f).needingDenseRows().map(PluginSpec::name));
  }
}
