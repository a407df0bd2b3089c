package dev.garrison.runner;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableSortedSet;
import dev.garrison.aggregators.Aggregator;
import dev.garrison.aggregators.Average;
import dev.garrison.aggregators.Bucketing;
import dev.garrison.aggregators.CenteredClipping;
import dev.garrison.aggregators.Cohort;
import dev.garrison.aggregators.GeometricMedian;
import dev.garrison.aggregators.Median;
import dev.garrison.aggregators.Pipeline;
import dev.garrison.aggregators.Proposals;
import dev.garrison.aggregators.TrimmedMean;
import dev.garrison.aggregators.Weights;
import dev.garrison.attacks.AdversaryView;
import dev.garrison.attacks.Attack;
import dev.garrison.attacks.BulyanAttack;
import dev.garrison.attacks.ColludingAttack;
import dev.garrison.attacks.Garbage;
import dev.garrison.attacks.KnownDefence;
import dev.garrison.attacks.Little;
import dev.garrison.attacks.LocalAttack;
import dev.garrison.attacks.MinMax;
import dev.garrison.attacks.MinSum;
import dev.garrison.attacks.OptimalEmpire;
import dev.garrison.attacks.OptimalLittle;
import dev.garrison.attacks.ProtocolFault;
import dev.garrison.attacks.Random;
import dev.garrison.core.Bindings;
import dev.garrison.core.PluginKind;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.Seed;
import java.lang.invoke.MethodType;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What programs of earlier releases call still links, and computes what its successor does. */
@SuppressWarnings("deprecation")
class ReleasedApiTest {
  private static final Cohort COHORT = new Cohort(7, 1);
  private static final Seed SEED = new Seed(3);

  @Test
  void everyMemberLinks() throws Exception {
    List<String> missing = new ArrayList<>();
    for (String line :
        Files.readAllLines(Path.of("src/test/resources/compatibility/members.txt"))) {
      if (line.startsWith("#")) {
        continue;
      }
      List<String> words = Splitter.on(' ').splitToList(line);
      Class<?> type = Class.forName(words.get(0));
      Stream<MethodType> declared =
          words.get(1).equals("<init>")
              ? Stream.of(type.getConstructors())
                  .map(one -> MethodType.methodType(void.class, one.getParameterTypes()))
              : Stream.of(type.getMethods())
                  .filter(one -> one.getName().equals(words.get(1)))
                  .map(one -> MethodType.methodType(one.getReturnType(), one.getParameterTypes()));
      if (declared.map(MethodType::descriptorString).noneMatch(words.get(2)::equals)) {
        missing.add(line);
      }
    }
    assertEquals(List.of(), missing);
  }

  private static Proposals rows(int count) {
    float[][] rows = new float[count][];
    Arrays.setAll(rows, i -> new float[] {i * i, 3 - i, i % 3});
    return Proposals.of(rows);
  }

  private static float[] aggregate(Aggregator rule) {
    float[] out = new float[3];
    rule.aggregate(rows(7), out);
    return out;
  }

  private static <T> T named(PluginKind<T> kind, String spec) {
    try (PluginRegistry registry = PluginRegistry.load(Kinds.ALL, List.of())) {
      return registry.create(
          kind,
          PluginSpec.parse(spec),
          Bindings.none()
              .with(Seed.class, SEED)
              .with(Cohort.class, COHORT)
              .with(Weights.class, Weights.equal()));
    }
  }

  @Test
  void rulesWeighWorkersEqually() {
    Map.of(
            "average",
            new Average(COHORT),
            "median",
            new Median(COHORT),
            "trimmed-mean",
            new TrimmedMean(COHORT),
            "centered-clipping,tau:2,iterations:3",
            new CenteredClipping(COHORT, 2, 3),
            "geometric-median,iterations:5,tolerance:0.001,nu:4",
            new GeometricMedian(COHORT, 5, 0.001, 4))
        .forEach(
            (spec, rule) ->
                assertArrayEquals(aggregate(named(Aggregator.KIND, spec)), aggregate(rule), spec));
  }

  private static float[][] forge(Attack attack) {
    float[][] forged = new float[1][3];
    ((ColludingAttack) attack)
        .forge(
            new AdversaryView(
                rows(6),
                ImmutableSortedSet.of(6),
                COHORT,
                new KnownDefence(named(Aggregator.KIND, "krum"))),
            forged);
    return forged;
  }

  @Test
  void attacksTakeTheDefaultsOfLaterArguments() {
    Map.of(
            "little",
            new Little(-1, OptionalDouble.empty()),
            "min-max",
            new MinMax(),
            "min-sum",
            new MinSum(),
            "bulyan-attack",
            new BulyanAttack(OptionalInt.empty(), 20),
            "optimal-empire",
            new OptimalEmpire(20),
            "optimal-little",
            new OptimalLittle(20),
            "random,mean:1,std:2",
            new Random(1, 2, SEED),
            "random",
            named(Attack.KIND, Random.class.getName()))
        .forEach(
            (spec, attack) ->
                assertArrayEquals(forge(named(Attack.KIND, spec)), forge(attack), spec));
  }

  @Test
  void stepsThatMergeRowsTellHowMany() {
    Bucketing pairs = new Bucketing(2, SEED);
    assertEquals(4, pairs.rowsFor(7));
    assertEquals(2, Pipeline.rowsFor(7, List.of(pairs, pairs)));
  }

  @Test
  void aFaultIsSeenThroughEitherMethod() {
    Garbage garbage = new Garbage(Optional.empty(), SEED);
    LocalAttack wrapper =
        new LocalAttack() {
          @Override
          public <T extends ProtocolFault> Optional<T> misbehaviour(long step) {
            return garbage.misbehaviour(step);
          }
        };
    Optional<ProtocolFault> fault = wrapper.misbehaviour(1);
    assertEquals(garbage.protocolFault(1).orElseThrow(), fault.orElseThrow());
    assertEquals(fault, wrapper.protocolFault(1));
  }
}
