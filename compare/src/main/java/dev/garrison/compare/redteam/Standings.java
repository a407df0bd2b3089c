package dev.garrison.compare.redteam;

import static dev.garrison.compare.redteam.AttackTable.decimals;

import dev.garrison.compare.assessment.Criterion;
import dev.garrison.compare.output.TextTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.DoubleFunction;

/**
 * A defence beside its rivals, each without an attack and under its own worst one. Scores are means
 * over the seeds.
 *
 * @param rivals those that have made all their runs
 * @param absences a sentence on each rival that could not run
 */
record Standings(Entry own, List<Entry> rivals, List<String> absences) {
  /**
   * One defence's red team.
   *
   * @param label its name in tables
   * @param title its name in sentences
   * @param options those that make up the defence, ready to paste
   */
  record Entry(String label, String title, String options, Findings findings) {}

  /** Returns the defence's own result, in a sentence. */
  String headline() {
    Findings findings = own.findings();
    List<String> scores = new ArrayList<>();
    Row.clean(findings.rows())
        .ifPresent(row -> scores.add(decimals(row.mean()) + " without an attack"));
    findings
        .worstAttack()
        .ifPresent(row ->
            scores.add(
                "%s under its worst attack, %s"
                    .formatted(decimals(row.mean()), row.label(findings.rows()))));
    return "The %s%s of %s is %s."
        .formatted(
            findings.seeds().size() > 1 ? "mean " : "",
            findings.metric(),
            own.title(),
            String.join(", and ", scores));
  }

  /** Returns a sentence on which rivals the defence beats; empty without rivals. */
  Optional<String> ranking() {
    List<String> clauses = new ArrayList<>();
    for (Entry rival : rivals) {
      int order = Double.compare(worstMerit(own), worstMerit(rival));
      clauses.add(
          (order > 0 ? "better than " : order < 0 ? "worse than " : "the same as ")
              + rival.title());
    }
    return clauses.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "In the worst case, %s scores %s."
                .formatted(own.title(), String.join(", and ", clauses)));
  }

  private static double worstMerit(Entry entry) {
    Findings findings = entry.findings();
    return findings.worstAttack().map(Row::merit).orElse(findings.worst().merit());
  }

  /** Returns the table for people. */
  TextTable table() {
    List<String> columns =
        List.of(
            "defence", "no attack", "worst", "worst attack", "worst targeted success", "halted by");
    List<List<String>> rows =
        entries().stream().map(entry -> cells(entry, AttackTable::decimals)).toList();
    return new TextTable(columns, rows).withoutEmpty(columns);
  }

  /** Returns the table for programs, in full precision. */
  TextTable data() {
    Criterion metric = own.findings().metric();
    List<List<String>> rows = new ArrayList<>();
    for (Entry entry : entries()) {
      List<String> row = cells(entry, Double::toString);
      row.add(metric.toString());
      rows.add(row);
    }
    return new TextTable(
        List.of("defence", "clean", "worst", "worst_attack", "success", "halted_by", "metric"),
        rows);
  }

  /** Returns the defence and then its rivals. */
  List<Entry> entries() {
    List<Entry> all = new ArrayList<>(List.of(own));
    all.addAll(rivals);
    return all;
  }

  private static List<String> cells(Entry entry, DoubleFunction<String> format) {
    Findings findings = entry.findings();
    Optional<Row> worst = findings.worstAttack();
    OptionalDouble success = findings.worstMeanSuccess();
    return new ArrayList<>(
        List.of(
            entry.label(),
            Row.clean(findings.rows()).map(row -> format.apply(row.mean())).orElse(""),
            worst.map(row -> format.apply(row.mean())).orElse(""),
            worst.map(row -> row.label(findings.rows())).orElse(""),
            success.isPresent() ? format.apply(success.getAsDouble()) : "",
            String.join(", ", findings.halting())));
  }
}
