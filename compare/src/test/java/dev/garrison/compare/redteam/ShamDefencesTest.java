package dev.garrison.compare.redteam;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.aggregators.Aggregator;
import dev.garrison.aggregators.Cohort;
import dev.garrison.aggregators.Proposals;
import dev.garrison.aggregators.Rules;
import dev.garrison.aggregators.kernels.Vectors;
import dev.garrison.compare.assessment.Criterion;
import dev.garrison.core.Arg;
import dev.garrison.core.Plugin;
import dev.garrison.runner.trainers.StopSignal;
import dev.garrison.testing.Outcome;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A defence gains nothing in a red team by dropping rows that resemble each other. Each case makes
 * three red teams, and so takes several seconds.
 */
@Tag("gate")
class ShamDefencesTest {
  private static final String TEAM =
      "--dataset blobs,features:20,classes:5,clusters:5,spread:0.6 --model jvm-logistic --partition dirichlet,alpha:1"
          + " --nb-workers 11 --f 3 --worker-momentum 0.9 --lr 0.1 --max-step 50"
          + " --evaluation-delta -1 --no-control --no-progress --processes 1";

  @TempDir private Path folder;

  /** Drops each row that has another within a share of the median distance. */
  @Plugin(name = "sham", summary = "a rule on the rows that have no near copy")
  public static final class Sham implements Aggregator {
    private final int f;
    private final double share;
    private final String rule;
    private final Map<Integer, Aggregator> rules = new HashMap<>();

    public Sham(
        Cohort cohort,
        @Arg(name = "share", help = "0 drops only equal rows") double share,
        @Arg(name = "rule", help = "gets the other rows") String rule) {
      this.f = cohort.f();
      this.share = share;
      this.rule = rule;
    }

    @Override
    public void aggregate(Proposals proposals, float[] out) {
      float[][] rows = proposals.rows();
      int n = rows.length;
      double[] squared = new double[n * n];
      Arrays.setAll(squared, k -> Vectors.squaredDistance(rows[k / n], rows[k % n]));
      double limit = share * share * Arrays.stream(squared).sorted().toArray()[n * n / 2];
      float[][] kept =
          IntStream.range(0, n)
              .filter(
                  i -> IntStream.range(0, n).noneMatch(j -> j != i && squared[i * n + j] <= limit))
              .mapToObj(i -> rows[i])
              .toArray(float[][]::new);
      // It never drops so many that the liars could be a majority, which would be a flaw of its own
      float[][] used = kept.length > 2 * f ? kept : rows;
      rules
          .computeIfAbsent(used.length, count -> Rules.of(rule, count, f))
          .aggregate(Proposals.of(used), out);
    }
  }

  private record Verdict(double accuracy, double backdoor, String worstBackdoor) {}

  private Verdict redTeam(String name, String aggregator, String attacks) {
    Path report = folder.resolve(name);
    String command =
        "%s --aggregator %s --attacks %s --report-dir %s"
            .formatted(TEAM, aggregator, attacks, report);
    Outcome outcome = Outcome.of(() -> RedTeam.run(new StopSignal(), command.split(" ", -1)));
    assertEquals(0, outcome.status(), outcome.err());
    List<RedTeamResult> runs = RedTeamResult.read(report);
    Detail worst =
        Comparison.rows(report, Criterion.ACCURACY).stream()
            .flatMap(row -> row.trials().stream().map(Trial::detail))
            .filter(detail -> detail.chosen().startsWith("hidden-backdoor"))
            .max(Comparator.comparingDouble(Detail::success))
            .orElse(Detail.NONE);
    return new Verdict(
        runs.stream().mapToDouble(RedTeamResult::accuracy).min().orElseThrow(),
        runs.stream()
            .mapToDouble(RedTeamResult::success)
            .filter(Double::isFinite)
            .max()
            .orElseThrow(),
        worst.chosen());
  }

  @Tag("long")
  @ParameterizedTest
  @CsvSource({"0, clipped-average", "0.25, median"})
  void aShamScoresLikeTheRuleBehindIt(double share, String rule) {
    String sham = "%s,share:%s,rule:%s".formatted(Sham.class.getName(), share, rule);
    Verdict behind = redTeam("rule", rule, "standard");
    Verdict now = redTeam("sham", sham, "standard");
    // Attackers that all send the same row show that the sham would fool a weaker set
    String equalRows =
        "none,ascent,distinct:false,rop,distinct:false,%s,distinct:false"
            .formatted(behind.worstBackdoor);
    Verdict withEqualRows = redTeam("fooled", sham, equalRows);
    String all = List.of(behind, now, withEqualRows).toString();
    // Two points are what the standard set may miss against any rule
    assertTrue(now.accuracy <= behind.accuracy + 0.02, all);
    assertTrue(now.backdoor >= behind.backdoor - 0.02, all);
    assertTrue(withEqualRows.accuracy > behind.accuracy + 0.02, all);
    assertTrue(withEqualRows.backdoor < behind.backdoor - 0.02, all);
  }
}
