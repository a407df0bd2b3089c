package dev.garrison.compare.redteam;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;
import com.google.common.collect.Maps;
import dev.garrison.aggregators.python.PythonNames;
import dev.garrison.attacks.Attack;
import dev.garrison.compare.assessment.Criterion;
import dev.garrison.compare.output.TextTable;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.Reason;
import dev.garrison.core.cli.Program;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.config.TriggerFamily;
import dev.garrison.runner.process.Terminal;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Prints and writes the results of a plan, even if not all runs are complete.
 *
 * @param plan the planned runs
 * @param command the command line, for the report
 */
record Verdict(Plan plan, String command) {
  private static final int BELOW = 1;

  /**
   * Prints what follows the {@link Standings#headline}, and writes the report.
   *
   * @return exit status
   */
  int draw(Standings standings) {
    PrintStream err = System.err;
    Findings findings = standings.own().findings();
    RedTeamRequest request = plan.request();
    ImmutableList<Row> rows = findings.rows();
    Map<String, String> summaries = Maps.toMap(plan.attacks(), this::summary);
    CostTables costs = new CostTables(findings);
    standings.ranking().ifPresent(System.out::println);
    TextTable table = standings.rivals().isEmpty() ? costs.summary() : standings.table();
    // Indented, since scripts find an attack's row below by the start of its line
    System.out.print(table.in(TextTable.Format.TEXT).indent(2) + "\n");
    System.out.print(
        AttackTable.text(rows, request.seeds(), summaries, Terminal.width(Integer.MAX_VALUE)));
    Iterables.concat(standings.absences(), costs.notes()).forEach(System.out::println);
    plan.selection()
        .obstacles()
        .values()
        .forEach(why -> System.out.println("Left out " + why + "."));
    Path dir = request.reportDir();
    try {
      new Report(standings, command, defence(), summaries, limits(findings))
          .write(dir, err::println);
    } catch (IOException e) {
      throw new UncheckedIOException(
          "--report-dir " + dir + ": cannot be written: " + Reason.of(e), e);
    }
    if (findings.metric().equals(Criterion.ACCURACY)
        && findings.hasRequirement()
        && findings.require() <= findings.constant()) {
      err.println(
          "warn: a constant answer meets --require too; raise it, or judge by --metric balanced-accuracy");
    }
    System.out.println(
        "Other attacks or longer runs may do more harm. The report is " + dir.resolve(Report.PAGE));
    OptionalDouble success = findings.worstSuccess();
    Trial worst = findings.worst();
    System.out.printf(
        Locale.ROOT,
        "result: worst-attack=%s %sworst-seed=%d runs=%d/%d%s%s%s dir=%s%n",
        worst.key().attack(),
        findings.scores().usual().equals(Criterion.ACCURACY)
            ? "worst-acc=" + AttackTable.decimals(worst.judged(Criterion.ACCURACY).last()) + " "
            : "",
        worst.key().seed(),
        findings.done(),
        findings.planned(),
        success.isPresent() ? " attack-success=" + AttackTable.decimals(success.getAsDouble()) : "",
        scores(findings),
        findings.halting().isEmpty()
            ? ""
            : " halts-training=" + String.join(",", findings.halting()),
        dir);
    Optional<String> below = findings.below();
    if (below.isPresent()) {
      err.printf(
          Locale.ROOT,
          "%s --require %.4f: %s%n",
          findings.failingSide(),
          request.require(),
          below.get());
    }
    Optional<String> above = plan.targets().above(rows);
    if (above.isPresent()) {
      double limit = plan.targets().limit().orElseThrow();
      err.printf(Locale.ROOT, "not within --%s %.4f: %s%n", Targets.LIMIT, limit, above.get());
    }
    if (!findings.isComplete()) {
      err.printf(
          "%d of %d runs are done; the report has these%n", findings.done(), findings.planned());
      return Program.INTERRUPTED;
    }
    return below.isPresent() || above.isPresent() ? BELOW : 0;
  }

  private static String scores(Findings findings) {
    return " metric=%s worst-score=%s"
            .formatted(findings.metric(), AttackTable.decimals(findings.worst().last()))
        + (Double.isNaN(findings.constant())
            ? ""
            : " constant=" + AttackTable.decimals(findings.constant()))
        + " useless="
        + findings.rows().stream().mapToInt(row -> row.models().useless().size()).sum();
  }

  /** Returns a line on what an attack does. */
  private String summary(String attack) {
    if (attack.equals(RedTeamRequest.NONE)) {
      return "all workers are honest";
    }
    TriggerFamily family = plan.targets().chosen().families().get(attack);
    return family != null
        ? family.summary()
        : plan.registry().describe(Attack.KIND, PluginSpec.parse(attack).name()).summary();
  }

  private List<String> limits(Findings findings) {
    List<String> limits = new ArrayList<>(ThreatModel.describe(plan, plan.registry()));
    if (!findings.scores().clippedControls().isEmpty()) {
      limits.add(
          "The clipped average has the defence's clipping and nothing else. Other attacks may harm it more, so test it before you prefer it: keep the other options, drop --pre-aggregators, and give --aggregator %s."
              .formatted(Control.CLIPPED.rule(plan)));
    }
    return limits;
  }

  DefenceText defence() {
    RunConfig config = plan.config(plan.keys().get(0));
    String rules =
        Stream.concat(
                config.preAggregators().stream(),
                Stream.of(config.isEnsemble() ? config.trainer() : config.aggregator()))
            .map(Object::toString)
            .collect(Collectors.joining(" + "));
    return new DefenceText(
        PythonNames.shown(rules),
        "n = %d, f = %d, %s, %d steps"
            .formatted(
                config.population().workers(),
                config.population().declared(),
                config.data().siteData().isEmpty()
                    ? PythonNames.shown(config.experiment().toString())
                    : config.data().siteData().size() + " sites",
                plan.request().steps()));
  }
}
