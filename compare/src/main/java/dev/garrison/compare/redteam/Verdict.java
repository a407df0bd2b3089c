package dev.garrison.compare.redteam;

import com.google.common.collect.ImmutableList;
import dev.garrison.aggregators.python.PythonNames;
import dev.garrison.compare.assessment.Criterion;
import dev.garrison.compare.output.TextTable;
import dev.garrison.core.Reason;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.options.Flags;
import dev.garrison.runner.process.Terminal;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Locale;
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
  private static final int INTERRUPTED = 130;

  /**
   * @param findings of at least one run
   * @param err receives messages about problems
   * @return exit status
   */
  int draw(Findings findings, PrintStream err) {
    RedTeamRequest request = plan.request();
    ImmutableList<Row> rows = findings.rows();
    if (!findings.metric().equals(findings.scores().usual())) {
      System.out.println("Scores by " + findings.metric() + ":");
    }
    System.out.print(AttackTable.text(rows, request.seeds(), Terminal.width(Integer.MAX_VALUE)));
    plan.targets().notes().forEach(System.out::println);
    TriggerReport.worst(findings).ifPresent(System.out::println);
    CostTables costs = new CostTables(findings);
    // Indented, since scripts find an attack's row above by the start of its line
    System.out.print("\n" + costs.summary().in(TextTable.Format.TEXT).indent(2) + "\n");
    costs.notes().forEach(System.out::println);
    Path dir = request.reportDir();
    try {
      new Report(findings, command, defence()).write(dir, err::println);
    } catch (IOException e) {
      throw new UncheckedIOException(
          "--report-dir " + dir + ": cannot be written: " + Reason.of(e), e);
    }
    Warnings.of(findings).forEach(warning -> err.println("warn: " + warning));
    OptionalDouble success = findings.worstSuccess();
    Trial worst = findings.worst();
    System.out.printf(
        Locale.ROOT,
        "result: worst-attack=%s %sworst-seed=%d runs=%d/%d%s%s%s dir=%s%n",
        worst.key().attack(),
        findings.scores().usual().equals(Criterion.ACCURACY)
            ? "worst-acc=" + AttackTable.decimals(findings.byUsualScore().worst().last()) + " "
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
    findings
        .below()
        .ifPresent(
            list ->
                err.printf(
                    Locale.ROOT,
                    "%s --require %.4f: %s%n",
                    findings.failingSide(),
                    request.require(),
                    list));
    Optional<String> above = plan.targets().above(rows);
    above.ifPresent(
        list ->
            err.printf(
                Locale.ROOT,
                "not within --%s %.4f: %s%n",
                Targets.LIMIT,
                plan.targets().limit().orElseThrow(),
                list));
    if (!findings.isComplete()) {
      err.printf(
          "%d of %d runs are done; the report has these%n", findings.done(), findings.planned());
      return INTERRUPTED;
    }
    return findings.below().isPresent() || above.isPresent() ? BELOW : 0;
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

  private DefenceText defence() {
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
                Flags.SITE_DATA
                    .find(config.options())
                    .map(sites -> sites.size() + " sites")
                    .orElse(PythonNames.shown(config.experiment().toString())),
                plan.request().steps()));
  }
}
