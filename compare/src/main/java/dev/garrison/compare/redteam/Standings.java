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
 * @param tuned the same defence at the rate that Garrison chooses, if the user's has lost to a
 *     rival
 * @param isUntuned whether that run is needed and missing, so that a lower score proves nothing
 * @param rivals those that have made all their runs
 * @param absences a sentence on each rival that could not run
 */
record Standings(
    Entry own,
    Optional<Entry> tuned,
    boolean isUntuned,
    List<Entry> rivals,
    List<String> absences) {
  /**
   * One defence's red team.
   *
   * @param label its name in tables
   * @param title its name in sentences
   * @param options those that make up the defence, ready to paste
   * @param rate its learning rates, for people
   */
  record Entry(String label, String title, String options, String rate, Findings findings) {}

  /** Returns the defence's own result, in a sentence. */
  String headline() {
    Findings findings = own.findings();
    List<String> scores = new ArrayList<>();
    Row.clean(findings.rows())
        .ifPresent(row -> scores.add(decimals(row.mean()) + " without an attack"));
    Row worst = findings.worstAttack();
    if (!worst.isClean()) {
      scores.add(
          "%s under its worst attack, %s"
              .formatted(decimals(worst.mean()), worst.label(findings.rows())));
    } else if (findings.rows().size() > 1) {
      scores.add(
          findings.halting().isEmpty()
              ? "no attack makes it worse"
              : "no attack makes it worse without halting training");
    }
    return "The %s%s of %s is %s."
        .formatted(
            findings.seeds().size() > 1 ? "mean " : "",
            findings.metric(),
            own.title(),
            String.join(", and ", scores));
  }

  /** Returns whether a rival scores better than the defence at its given rate. */
  boolean trailsARival() {
    return rivals.stream().anyMatch(rival -> worstMerit(rival) > worstMerit(own));
  }

  /**
   * Returns a sentence on which rivals the defence beats at the better of its rates; empty without
   * rivals.
   */
  Optional<String> ranking() {
    if (isUntuned) {
      return Optional.of(
          "Only the rivals' rates were tuned, so there is no ranking; leave out --lr.");
    }
    Entry best = tuned.filter(entry -> worstMerit(entry) > worstMerit(own)).orElse(own);
    List<String> clauses = new ArrayList<>();
    for (Entry rival : rivals) {
      int order = Double.compare(worstMerit(best), worstMerit(rival));
      clauses.add(
          (order > 0 ? "better than " : order < 0 ? "worse than " : "the same as ")
              + rival.title());
    }
    return clauses.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "In the worst case, %s scores %s."
                .formatted(best.title(), String.join(", and ", clauses)));
  }

  private static double worstMerit(Entry entry) {
    return entry.findings().worstAttack().merit();
  }

  /** Returns the table for people. */
  TextTable table() {
    List<String> columns =
        List.of(
            "defence",
            "rate",
            "no attack",
            "worst",
            "worst attack",
            "worst targeted success",
            "halted by");
    List<List<String>> rows = new ArrayList<>();
    for (Entry entry : entries()) {
      List<String> row = cells(entry, AttackTable::decimals);
      row.add(1, entry.rate());
      rows.add(row);
    }
    return new TextTable(columns, rows).withoutEmpty(columns);
  }

  /** Returns the table for programs, in full precision. */
  TextTable data() {
    Criterion metric = own.findings().metric();
    List<List<String>> rows = new ArrayList<>();
    for (Entry entry : entries()) {
      List<String> row = cells(entry, Double::toString);
      row.add(metric.toString());
      row.add(entry.rate());
      rows.add(row);
    }
    return new TextTable(
        List.of(
            "defence", "clean", "worst", "worst_attack", "success", "halted_by", "metric", "rate"),
        rows);
  }

  /** Returns the defence, its rivals, and then the defence at its tuned rate. */
  List<Entry> entries() {
    List<Entry> all = new ArrayList<>(List.of(own));
    all.addAll(rivals);
    tuned.ifPresent(all::add);
    return all;
  }

  private static List<String> cells(Entry entry, DoubleFunction<String> format) {
    Findings findings = entry.findings();
    Optional<Row> worst =
        Optional.of(findings.worstAttack())
            .filter(row -> !row.isClean() || findings.rows().size() > 1);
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
