package dev.garrison.compare.redteam;

import com.google.common.collect.Lists;
import dev.garrison.compare.assessment.Criterion;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** What a red team's table of scores may hide. */
final class Warnings {
  /** The gain over its baseline above which a targeted attack has worked. */
  private static final double WORKS = 0.1;

  private Warnings() {}

  /** A line for each warning, the gravest first. */
  static List<String> of(Findings findings) {
    List<String> lines = new ArrayList<>();
    for (String attack : findings.halting()) {
      lines.add(
          "%s halts training: most steps were skipped, for lack of usable proposals; such a run meets no --require, and the worst score is that of the runs that trained"
              .formatted(
                  attack.equals(RedTeamRequest.NONE)
                      ? "even without an attack, the defence"
                      : attack));
    }
    Optional<Row> clean = Row.clean(findings.rows());
    List<String> useless = clean.map(row -> row.models().useless()).orElse(List.of());
    if (!useless.isEmpty()) {
      lines.add(
          "the model is useless even without an attack (%s of %s seeds): %s; small differences to it show no robustness"
              .formatted(useless.size(), clean.get().trials().size(), useless.get(0)));
    }
    List<Row> ruined =
        findings.rows().stream()
            .flatMap(row -> row.trained().stream())
            .filter(
                row ->
                    !row.attack().equals(RedTeamRequest.NONE) && !row.models().useless().isEmpty())
            .toList();
    if (!ruined.isEmpty() && useless.isEmpty()) {
      lines.add(
          "the model is useless under %s: %s%s"
              .formatted(
                  ruined.get(0).label(findings.rows()),
                  ruined.get(0).models().useless().get(0),
                  ruined.size() > 1
                      ? "; it is also useless under " + names(ruined.subList(1, ruined.size()))
                      : ""));
    }
    for (Row row : findings.rows()) {
      double success = row.rates(Detail::success).average().orElse(Double.NaN);
      double baseline = row.rates(Detail::baseline).average().orElse(Double.NaN);
      if (success - baseline > WORKS) {
        lines.add(
            "the defence does not stop %s: its success is %s, against %s without an attack"
                .formatted(
                    row.label(findings.rows()),
                    AttackTable.decimals(success),
                    AttackTable.decimals(baseline)));
      }
    }
    if (findings.metric().equals(Criterion.ACCURACY)
        && findings.hasRequirement()
        && findings.require() <= findings.constant()) {
      lines.add(
          "a constant answer meets --require too; raise it, or judge by --metric balanced-accuracy");
    }
    clean.ifPresent(
        row ->
            row.models()
                .costs(
                    findings.scores().control(Control.PLAIN, row),
                    findings.metric(),
                    (metric, value) -> AttackTable.decimals(value))
                .forEach(cost -> lines.add("the defence does harm without an attack: " + cost)));
    return lines;
  }

  private static String names(List<Row> rows) {
    return String.join(", ", Lists.transform(rows, Row::attack));
  }
}
