package dev.garrison.aggregators;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.garrison.core.Bindings;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.Seed;
import dev.garrison.core.UserException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Rules and pre-aggregators as a run builds them, with a seed of their own. */
class SeededPluginsTest {
  private static final Cohort COHORT = new Cohort(11, 2);
  private static final Bindings BINDINGS =
      Bindings.none()
          .with(Cohort.class, COHORT)
          .with(Seed.class, new Seed(7))
          .with(Weights.class, Weights.equal());

  private final PluginRegistry registry =
      PluginRegistry.load(List.of(Aggregator.KIND, PreAggregator.KIND), List.of());

  @AfterEach
  void close() {
    registry.close();
  }

  private float[] aggregate(String rule) {
    float[] out = new float[60];
    registry
        .create(Aggregator.KIND, PluginSpec.parse(rule), BINDINGS)
        .aggregate(Proposals.of(Rows.random(71, 11, 60)), out);
    return out;
  }

  @Test
  void everyRuleIsFoundByItsNames() {
    Map.of(
            "phocas", Phocas.class,
            "majority-vote", MajorityVote.class,
            "sign-sgd", MajorityVote.class,
            "median-of-means", MedianOfMeans.class,
            "condense", Condense.class)
        .forEach((name, type) ->
            assertInstanceOf(
                type, registry.create(Aggregator.KIND, PluginSpec.of(name), BINDINGS)));
  }

  @Test
  void everyPreAggregatorIsFoundByItsName() {
    Map.of(
            "nnm", Nnm.class,
            "bucketing", Bucketing.class,
            "arc", Arc.class,
            "clipping", Clipping.class)
        .forEach((name, type) ->
            assertInstanceOf(
                type, registry.create(PreAggregator.KIND, PluginSpec.of(name), BINDINGS)));
  }

  @Test
  void argumentsReachTheirRules() {
    assertArrayEquals(aggregate("median"), aggregate("condense,p:1"));
    assertArrayEquals(aggregate("median"), aggregate("median-of-means,buckets:11"));
    float[] vote = new float[60];
    new MajorityVote(new Cohort(11, 2), MajorityVote.Tie.RANDOM, new Seed(7))
        .aggregate(Proposals.of(Rows.random(71, 11, 60)), vote);
    assertArrayEquals(vote, aggregate("sign-sgd,tie:random"));
    PreAggregator three =
        registry.create(PreAggregator.KIND, PluginSpec.parse("bucketing,size:3"), BINDINGS);
    assertEquals(new Cohort(4, 2), three.after(COHORT));
  }

  @Test
  void mistakesAreExplained() {
    Exception tie = assertThrows(UserException.class, () -> aggregate("majority-vote,tie:one"));
    assertEquals(
        "majority-vote: argument tie (one of zero, positive, random, default zero): got \"one\"",
        tie.getMessage());
    Exception buckets =
        assertThrows(UserException.class, () -> aggregate("median-of-means,buckets:4"));
    assertEquals(
        "median-of-means: needs 2f + 1 = 5 <= buckets <= n = 11, got buckets=4",
        buckets.getMessage());
    Exception p = assertThrows(UserException.class, () -> aggregate("condense,p:1.5"));
    assertEquals(
        "condense: argument p (double in [0, 1], default 0.9): got \"1.5\"", p.getMessage());
  }
}
