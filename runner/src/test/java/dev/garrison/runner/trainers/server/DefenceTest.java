package dev.garrison.runner.trainers.server;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.google.common.primitives.Floats;
import dev.garrison.aggregators.Aggregator;
import dev.garrison.aggregators.Cohort;
import dev.garrison.aggregators.PreAggregator;
import dev.garrison.aggregators.Proposals;
import dev.garrison.aggregators.Weights;
import dev.garrison.aggregators.redundancy.Distinct;
import dev.garrison.core.ParameterRanges;
import dev.garrison.core.Plugin;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.UserException;
import dev.garrison.runner.cli.Request;
import dev.garrison.runner.trainers.parts.ModelState;
import dev.garrison.runner.trainers.parts.RunRules;
import dev.garrison.runner.training.Kinds;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DefenceTest {
  private static final String THREES = Threes.class.getName();

  /** Of 20 workers. */
  private static Defence build(String rule, String before, int byzantine) {
    String words =
        "--experiment logreg --nb-workers 20 --checkpoint-dir - --nb-decl-byz-workers %d --aggregator %s"
            .formatted(byzantine, rule);
    words += before.isEmpty() ? "" : " --pre-aggregators " + before;
    Request.Run run = (Request.Run) Request.parse(words.split(" ")).action();
    try (PluginRegistry registry = PluginRegistry.load(Kinds.ALL, List.of())) {
      return Defence.build(
          registry,
          run.config(),
          new Cohort(run.config().population().workers(), run.config().population().declared()),
          new Distinct().copies(1),
          (step, out) -> {},
          out -> {},
          ParameterRanges.whole(),
          Weights.equal());
    }
  }

  @Test
  void aRuleBesideTheProposalsDrawsTheSameNumbersUnderAnAlias() {
    String words = "--experiment logreg --nb-workers 9 --checkpoint-dir - --aggregator average";
    Request.Run run = (Request.Run) Request.parse(words.split(" ")).action();
    SplittableRandom random = new SplittableRandom(1);
    float[][] rows = new float[9][];
    Arrays.setAll(rows, i -> Floats.toArray(random.doubles(50).boxed().toList()));
    try (PluginRegistry registry = PluginRegistry.load(Kinds.ALL, List.of())) {
      Function<String, float[]> result =
          name ->
              ModelState.rule(
                      run.config(),
                      PluginSpec.parse(name + ",sample:1"),
                      RunRules.context(registry, run.config(), new Cohort(9, 1)))
                  .aggregate(rows);
      assertArrayEquals(result.apply("dnc"), result.apply("divide-and-conquer"), "seed 1");
    }
  }

  @ParameterizedTest(name = "{0} behind {1}")
  @CsvSource({
    "average, '', 1",
    "median, '', 7",
    "krum, '', 9",
    "bulyan, '', 15",
    "median, nnm, 7",
    // Pairs of 13 are seven rows
    "median, bucketing, 13",
    "median, clipping bucketing, 13",
  })
  void needsAsManyProposalsAsItsPartsSay(String rule, String before, int minimum) {
    assertEquals(minimum, build(rule, before, 3).minimum());
  }

  /** Three Byzantine workers outvote the others of one group at most. */
  @ParameterizedTest(name = "{0} behind {1}")
  @CsvSource({
    "median, THREES, 7",
    "krum, THREES, 13",
    "bulyan, THREES, 19",
    "median, THREES bucketing, 13",
    // Three of the pairs may be Byzantine, and one of the groups of these
    "median, bucketing THREES, 13",
  })
  void needsAsManyProposalsAsTheByzantineRowsThatAreLeftDemand(
      String rule, String before, int minimum) {
    assertEquals(minimum, build(rule, before.replace("THREES", THREES), 3).minimum());
  }

  @Test
  void buildsEachPartForTheCohortThatReachesIt() {
    Defence defence = build(Told.class.getName(), THREES + " bucketing", 5);
    assertEquals(new Cohort(20, 5), defence.cohort());
    assertEquals(new Cohort(4, 2), ((Told) defence.parts().get("aggregator")).cohort);
  }

  @Test
  void refusesMoreByzantineRowsThanTheRuleBehindWithstands() {
    assertEquals(19, build("krum", THREES, 5).minimum());
    Exception e = assertThrows(UserException.class, () -> build("krum", THREES, 6));
    assertEquals(
        "--aggregator: krum: needs n >= 2f + 3, got n=7, f=3; that is left of 20 workers with f=6: take more"
            + " of them, or another rule",
        e.getMessage());
  }

  /** The middle one of every three rows; a group is lost when two of them are Byzantine. */
  @Plugin(name = "threes", summary = "the median of every three rows")
  public static final class Threes implements PreAggregator {
    @Override
    public Cohort after(Cohort before) {
      return new Cohort((before.n() + 2) / 3, before.f() / 2);
    }

    @Override
    public Proposals apply(Proposals proposals) {
      throw new UnsupportedOperationException("nobody trains here");
    }
  }

  /** Remembers for what cohort it was built. */
  @Plugin(name = "told", summary = "remembers its cohort")
  public static final class Told implements Aggregator {
    private final Cohort cohort;

    public Told(Cohort cohort) {
      this.cohort = cohort;
    }

    @Override
    public void aggregate(Proposals proposals, float[] out) {
      Arrays.fill(out, 0);
    }
  }
}
