package dev.garrison.aggregators;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.aggregators.HostileScenarios.Scenario;
import dev.garrison.aggregators.redundancy.Copies;
import dev.garrison.core.Bindings;
import dev.garrison.core.PluginDescription;
import dev.garrison.core.PluginKind;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.UserException;
import dev.garrison.testing.Tier;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Every rule but average, alone and behind every pre-aggregator and every pair of them, against one
 * to f rows of every kind of hostile value, in all places. The output is finite, and as near to the
 * good rows as the rule promises ({@link RulePromises}); what a pre-aggregator makes of these is
 * held to its own promise ({@link StepPromises}). Finds the plugins by itself: a new one fails here
 * until somebody says what it promises.
 */
@Tag("gate")
class HostileRowsTest {
  private static final int LEAST_N = 11;
  private static final int F = 3;
  private static final int D = 40;

  private static final PluginRegistry REGISTRY =
      PluginRegistry.load(List.of(Aggregator.KIND, PreAggregator.KIND), List.of());

  private static final Map<Integer, List<Scenario>> SCENARIOS = new HashMap<>();

  @AfterAll
  static void close() {
    REGISTRY.close();
  }

  /** Names of pre-aggregators in order, then of a rule. */
  static List<List<String>> pipelines() {
    List<List<String>> before = new ArrayList<>(List.of(List.of()));
    for (String first : names(PreAggregator.KIND)) {
      before.add(List.of(first));
      for (String second : names(PreAggregator.KIND)) {
        before.add(List.of(first, second));
      }
    }
    List<List<String>> all = new ArrayList<>();
    for (String rule : names(Aggregator.KIND)) {
      for (List<String> steps : before) {
        List<String> pipeline = new ArrayList<>(steps);
        pipeline.add(rule);
        all.add(pipeline);
      }
    }
    all.removeIf(pipeline -> pipeline.contains("average"));
    return all;
  }

  /** The default tier has each pair of pre-aggregators before one rule, not before all. */
  static List<List<String>> pipelinesOfThisTier() {
    return pipelines().stream()
        .filter(pipeline -> Tier.isFull() || pipeline.size() < 3 || pipeline.contains("median"))
        .toList();
  }

  /** Rules alone or behind one pre-aggregator. */
  static List<List<String>> shortPipelines() {
    return pipelines().stream()
        .filter(pipeline -> pipeline.size() < 3 && !isRefused(pipeline))
        .toList();
  }

  private static List<String> names(PluginKind<?> kind) {
    // Votes and rules made of others have tests of their own
    return REGISTRY.list(kind).stream()
        .filter(plugin -> !plugin.provided().contains(Copies.class))
        .filter(plugin -> !plugin.provided().contains(PluginRegistry.class))
        // Its means are those of bucketing, and its number of rows depends on the workers' ids
        .filter(plugin -> plugin.type() != Buffers.class)
        // These promises are about one step; what remembers workers has tests of its own
        .filter(plugin ->
            !List.of(Reputation.class, ServerMomentum.class, Foolsgold.class, Anchored.class)
                .contains(plugin.type()))
        .map(PluginDescription::name)
        .toList();
  }

  /** Monna goes by a worker's id, which means nothing once rows are merged. */
  private static boolean isRefused(List<String> pipeline) {
    return pipeline.contains("monna") && pipeline.contains("bucketing");
  }

  @ParameterizedTest
  @MethodSource("pipelinesOfThisTier")
  void keepsItsPromiseWhateverUpToFRowsHold(List<String> pipeline) {
    int n = leastN(pipeline);
    if (isRefused(pipeline)) {
      Exception e = assertThrows(UserException.class, () -> build(pipeline, n));
      assertTrue(e.getMessage().startsWith("monna: needs each worker's own row"), e.getMessage());
      return;
    }
    Aggregator whole = build(pipeline, n);
    StagedPipeline staged = new StagedPipeline(pipeline, steps(pipeline, n), rule(pipeline, n), F);
    for (Scenario scenario : scenarios(pipeline, n)) {
      float[] out = Rows.filled(D, Float.NaN);
      whole.aggregate(scenario.proposals(), out);
      assertTrue(IntStream.range(0, D).allMatch(k -> Float.isFinite(out[k])), scenario.name());
      assertArrayEquals(staged.aggregate(scenario), out, scenario.name());
    }
  }

  /** Honest rows of some 1e21: all squares and distances overflow a float. */
  @ParameterizedTest
  @MethodSource("shortPipelines")
  void keepsItsPromiseWhereAllDistancesOverflow(List<String> pipeline) {
    int n = leastN(pipeline);
    StagedPipeline staged = new StagedPipeline(pipeline, steps(pipeline, n), rule(pipeline, n), F);
    for (Scenario scenario : scenarios(pipeline, n)) {
      staged.aggregate(scenario.times(0x1p70f));
    }
  }

  /** In the default tier, a rule alone meets all scenarios, and a longer pipeline every seventh. */
  private static List<Scenario> scenarios(List<String> pipeline, int n) {
    List<Scenario> all = SCENARIOS.computeIfAbsent(n, k -> HostileScenarios.all(k, F, D));
    int stride = pipeline.size() == 1 ? 1 : Tier.choose(7, 1);
    int first = Math.floorMod(pipeline.hashCode(), stride);
    return IntStream.iterate(first, k -> k < all.size(), k -> k + stride)
        .mapToObj(all::get)
        .toList();
  }

  /** The least n that is enough for the rule behind what makes fewer rows of them. */
  private static int leastN(List<String> pipeline) {
    String rule = pipeline.get(pipeline.size() - 1);
    Requirement requirement = Requirement.of(REGISTRY.describe(Aggregator.KIND, rule).type());
    for (int n = LEAST_N; n < 1000; n++) {
      Cohort seen = Pipeline.after(new Cohort(n, F), steps(pipeline, n));
      // No rule is asked for more than the good majority it can go by
      if (seen.n() > 2 * seen.f() && requirement.holds(seen.n(), seen.f())) {
        return n;
      }
    }
    throw new AssertionError("no n is enough for " + pipeline);
  }

  private static Aggregator build(List<String> pipeline, int n) {
    return new Pipeline(steps(pipeline, n), rule(pipeline, n));
  }

  private static Aggregator rule(List<String> pipeline, int n) {
    PluginSpec rule = HostBindings.spec(pipeline.get(pipeline.size() - 1));
    Cohort seen = Pipeline.after(new Cohort(n, F), steps(pipeline, n));
    return REGISTRY.create(Aggregator.KIND, rule, HostBindings.of(n, seen));
  }

  private static List<PreAggregator> steps(List<String> pipeline, int n) {
    List<PreAggregator> steps = new ArrayList<>();
    for (String name : pipeline.subList(0, pipeline.size() - 1)) {
      Cohort seen = Pipeline.after(new Cohort(n, F), steps);
      // A step may need more rows than there are; then there are too few for the rule as well
      Cohort enough = new Cohort(Math.max(seen.n(), 2 * seen.f() + 1), seen.f());
      Bindings bindings = HostBindings.of(n, enough);
      steps.add(REGISTRY.create(PreAggregator.KIND, PluginSpec.of(name), bindings));
    }
    return steps;
  }
}
