package dev.garrison.compare.redteam;

import com.google.common.collect.Lists;
import dev.garrison.compare.assessment.Assessment;
import dev.garrison.compare.assessment.Assessments;
import dev.garrison.compare.assessment.Criterion;
import dev.garrison.compare.output.TextTable;
import dev.garrison.compare.sweep.store.StoredRun;
import dev.garrison.results.scores.Scorecard;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** What a defence costs single classes and sites, beside its controls. */
record CostTables(Findings findings) {
  private static final String CLASS = "worst class's recall";
  private static final String SITE = "worst site";

  /** A column that is 1 for a run that skipped most steps, and is left out if none did. */
  private static final String HALTED = "halted";

  private record Line(String attack, String rule, Assessments models) {
    List<String> cells(Criterion metric) {
      return List.of(
          attack,
          rule,
          AttackTable.decimals(models.value(metric)),
          models.worstClass().text(AttackTable::decimals),
          models.worstSite(metric).text(AttackTable::decimals));
    }
  }

  private List<Line> compared() {
    List<Line> lines = new ArrayList<>();
    for (Row row : findings.compared()) {
      String attack = row.label(findings.rows());
      lines.add(new Line(attack, KeptRuns.DEFENCE, row.counted().models()));
      for (Control control : Control.values()) {
        lines.add(
            new Line(attack, control.ruleName, findings.scores().control(control, row.counted())));
      }
    }
    lines.removeIf(line -> line.models().models().isEmpty());
    return lines;
  }

  /** The defence and the controls, without an attack and under the defence's worst one. */
  TextTable summary() {
    return table(compared());
  }

  /** The defence under each attack; no rows if there are neither classes nor sites. */
  TextTable attacks() {
    return table(
        findings.rows().stream()
            .map(row -> new Line(row.label(findings.rows()), "", row.counted().models()))
            .filter(line ->
                !line.models().sites().isEmpty()
                    || !Double.isNaN(line.models().worstClass().value()))
            .toList());
  }

  private TextTable table(List<Line> lines) {
    Criterion metric = findings.metric();
    List<String> columns = List.of("attack", "rule", metric.name(), CLASS, SITE);
    return new TextTable(columns, lines.stream().map(line -> line.cells(metric)).toList())
        .withoutEmpty(List.of("rule", CLASS, SITE));
  }

  /** A row for each rehearsed site, with a column for each line of the summary. */
  TextTable sites() {
    Criterion metric = findings.metric().atSite();
    Assessments all = new Assessments(Lists.transform(findings.trials(), Trial::model));
    List<String> columns = new ArrayList<>(List.of("site", "test examples", "constant answer"));
    List<Line> lines = compared();
    lines.forEach(line -> columns.add(line.attack() + ": " + line.rule()));
    List<List<String>> rows = new ArrayList<>();
    for (String site : all.sites()) {
      long examples =
          all.at(site).models().stream().mapToLong(Assessment::examples).max().orElseThrow();
      List<String> row =
          new ArrayList<>(
              List.of(
                  site,
                  Long.toString(examples),
                  AttackTable.decimals(all.at(site).constant(metric))));
      lines.forEach(line -> row.add(AttackTable.decimals(line.models().at(site).value(metric))));
      rows.add(row);
    }
    return new TextTable(columns, rows);
  }

  /** A row for each run of the defence or a control, in full precision. */
  TextTable runs() {
    List<List<String>> rows = new ArrayList<>();
    for (Trial trial : findings.trials()) {
      rows.add(run(trial.key(), "defence", trial.model()));
      for (Control control : Control.values()) {
        findings
            .scores()
            .control(control, trial.key())
            .ifPresent(model -> rows.add(run(trial.key(), control.ruleName, model)));
      }
    }
    return new TextTable(
            List.of(
                "attack",
                "seed",
                "rule",
                "metric",
                "final",
                "constant",
                "useless",
                "worst_class",
                "worst_recall",
                "worst_site",
                "worst_site_score",
                HALTED),
            rows)
        .withoutEmpty(List.of(HALTED));
  }

  private List<String> run(TrialKey key, String rule, Assessment model) {
    Criterion metric = findings.metric();
    Assessments one = new Assessments(List.of(model));
    return Stream.<Object>of(
            key.attack(),
            key.seed(),
            rule,
            metric,
            model.value(metric),
            model.constant(metric),
            model.useless().isEmpty() && !model.equals(Assessment.DIVERGED) ? 0 : 1,
            one.worstClass().name(),
            one.worstClass().value(),
            one.worstSite(metric).name(),
            one.worstSite(metric).value(),
            model.scores().containsKey(StoredRun.Result.SKIPPED_MOST) ? 1 : "")
        .map(cell -> cell.equals(Double.NaN) ? "" : cell.toString())
        .toList();
  }

  /** Returns a sentence on the score of a constant answer, if that is known. */
  Optional<String> constant() {
    Criterion metric = findings.metric();
    return Double.isNaN(findings.constant())
        ? Optional.empty()
        : Optional.of(
            "The %s of a constant answer is %s%s."
                .formatted(
                    metric,
                    AttackTable.decimals(findings.constant()),
                    metric.sign() < 0 ? "; less is better" : ""));
  }

  /** Returns sentences on what the tables of scores hide. */
  List<String> notes() {
    List<String> notes = new ArrayList<>();
    Criterion metric = findings.metric();
    Row.clean(findings.rows()).ifPresent(clean -> notes.addAll(harmsWithoutAttack(clean)));
    if (metric.equals(Criterion.ACCURACY)
        && findings.trials().stream()
            .anyMatch(trial -> trial.model().scores().containsKey(Scorecard.POOLED_ACCURACY))) {
      notes.add(
          "A run's accuracy is the median over the sites; --metric pooled-accuracy counts all their examples together.");
    }
    notes.addAll(findings.notes());
    notes.addAll(findings.targets().notes());
    return notes;
  }

  private List<String> harmsWithoutAttack(Row clean) {
    List<String> harms = new ArrayList<>();
    List<String> useless = clean.models().useless();
    if (!useless.isEmpty()) {
      harms.add(
          "The model is useless even without an attack (%s of %s seeds): %s. Small differences to it show no robustness."
              .formatted(useless.size(), clean.trials().size(), useless.get(0)));
    }
    Assessments average = findings.scores().control(Control.PLAIN, clean);
    clean
        .models()
        .costs(average, findings.metric(), (metric, value) -> AttackTable.decimals(value))
        .forEach(cost -> harms.add("Without an attack, " + cost + "."));
    return harms;
  }
}
