package dev.garrison.compare.advise;

import com.google.common.base.Joiner;
import com.google.common.collect.Lists;
import com.google.common.collect.Sets;
import dev.garrison.compare.assessment.Assessments;
import dev.garrison.compare.assessment.Criterion;
import dev.garrison.compare.batch.RunWarnings;
import dev.garrison.compare.options.StandardAttacks;
import dev.garrison.compare.output.TextTable;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.ShellWords;
import dev.garrison.results.console.Table;
import dev.garrison.results.scores.Metric;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * What {@code garrison advise} prints.
 *
 * @param ranking the best first
 * @param cutShort whether the time ended before the race did
 */
record Advice(
    Preset preset,
    List<Standing> ranking,
    Control control,
    List<RunWarnings.Warning> runWarnings,
    boolean cutShort,
    boolean interrupted) {
  private static final String HALTS = "halts training";

  String text() {
    Standing best = ranking.get(0);
    List<String> lines = new ArrayList<>();
    lines.add(table());
    Criterion metric = best.metric();
    double constant = best.models(Heat.NONE).constant(metric);
    lines.add(
        "Ranked by %s%s%s."
            .formatted(
                metric,
                metric.sign() < 0 ? ", where less is better" : "",
                Double.isNaN(constant)
                    ? ""
                    : "; a constant answer scores " + score(metric, constant)));
    lines.add(
        (metric.isShare() ? "Percent" : "Scores")
            + " on validation examples, as means over seeds. worst: the score under the worst attack, with its");
    lines.add(
        "standard deviation; clean: without attack. backdoor: its success; baseline: that on the clean model.");
    lines.add(
        "ms: the defence's time per step. A defence with fewer attacks or seeds was dropped early.");
    lines.add("");
    lines.add(CostTable.text(ranking, control.beside(best)));
    lines.addAll(preset.notes());
    Set<String> remarks = new LinkedHashSet<>();
    for (Map.Entry<String, Heat.Score> run : best.scores().entries()) {
      for (String remark : run.getValue().remarks()) {
        remarks.add("%s against %s: %s.".formatted(run.getKey(), best.defence(), remark));
      }
    }
    lines.addAll(remarks);
    lines.add("");
    runWarnings.forEach(warning -> lines.add("Warning: " + warning.sentence() + "."));
    lines.addAll(warnings(best));
    lines.add(
        "The attacks are from %s. Attackers who know the model, the defence and every honest proposal can do at least this much harm."
            .formatted(StandardAttacks.TITLE));
    lines.add(
        "The scores hold only for runs of %d steps, since harm can grow with every step; test for as long as you will train."
            .formatted(preset.attackedSteps(best.defence())));
    lines.add("This ranking is evidence, not proof: other attacks, seeds and data may change it.");
    if (best.learnsNothing()) {
      lines.add(
          "No finalist beats a constant answer, so there is no advice. Try more steps, another --lr or another --model.");
    } else if (best.passes(preset.options().maxSuccess())) {
      lines.add(
          "Check the choice with garrison redteam --attacks standard --metric "
              + metric.label()
              + " and the same options. To train with it:\n");
      lines.add("garrison train " + ShellWords.join(preset.command(best.defence()).words()));
    } else {
      lines.add("No finalist was shown to meet --max-attack-success, so there is no advice.");
    }
    return String.join("\n", lines) + "\n";
  }

  /** The last column is there only if an attack halted a defence. */
  private String table() {
    List<String> columns =
        Lists.newArrayList(
            "defence",
            "worst",
            "sd",
            "under",
            "clean",
            "backdoor",
            "baseline",
            "ms",
            "attacks",
            "seeds",
            HALTS);
    boolean anyHalts = ranking.stream().anyMatch(defence -> !defence.halting().isEmpty());
    int width = anyHalts ? columns.size() : columns.size() - 1;
    return Table.text(
        columns.subList(0, width),
        ranking.stream().map(defence -> row(defence).subList(0, width)).toList(),
        column -> !Set.of("defence", "under", HALTS).contains(columns.get(column)));
  }

  private List<String> warnings(Standing best) {
    List<String> warnings = new ArrayList<>();
    if (interrupted) {
      warnings.add("Interrupted: this ranking rests on the runs that were done.");
    } else if (cutShort) {
      warnings.add(
          "Time ran out before all attacks and seeds were tried; a larger --budget gives more.");
    }
    Criterion metric = best.metric();
    Assessments clean = best.models(Heat.NONE);
    if (metric.shortfall(best.worst(), clean.value(metric)) > Assessments.HARM) {
      warnings.add(
          "Even the best defence loses %s %s to %s."
              .formatted(
                  score(metric, Math.abs(clean.value(metric) - best.worst())),
                  metric.isShare() ? "points" : "in " + metric,
                  best.worstAttack()));
    }
    if (!best.halting().isEmpty()) {
      warnings.add(
          "Warning: against the best defence, %s halts training: most steps were skipped, for lack of usable proposals. The ranking leaves such runs out. Add workers if training must go on."
              .formatted(String.join(" or ", best.halting())));
    }
    if (best.worstAttack().endsWith("resonance")) {
      warnings.add(
          "A rate that falls toward the end usually defeats %s; if this one falls already, try a lower --lr. See docs/defences.md."
              .formatted(best.worstAttack()));
    }
    ranking.forEach(one -> useless(one, Heat.NONE).ifPresent(warnings::add));
    warnings.addAll(harm(best));
    if (clean.useless().isEmpty()) {
      useless(best, best.worstAttack()).ifPresent(warnings::add);
    }
    if (best.success() - best.baseline() > Backdoors.WORKS
        && preset.options().maxSuccess().isEmpty()) {
      warnings.add(
          "The best defence lets the backdoor in. If that matters, give --max-attack-success.");
    }
    return warnings;
  }

  private List<String> harm(Standing best) {
    List<String> lines = new ArrayList<>();
    if (!costs(best).isEmpty()) {
      lines.add(
          "Warning: the best defence does harm without an attack: %s."
              .formatted(String.join("; ", costs(best))));
      boolean sites = !best.models(Heat.NONE).sites().isEmpty();
      String fairer =
          sites
              ? Metric.find(best.metric().atSite().label())
                  .filter(one -> one != Metric.LOSS)
                  .map(Metric::worstSiteKey)
                  .orElse(best.metric().label())
              : Assessments.RECALL.label();
      if (!fairer.equals(best.metric().label())) {
        lines.add(
            "To rank by the worst %s instead, give --metric %s."
                .formatted(sites ? "site" : "class", fairer));
      }
    }
    List<Candidate> others =
        ranking.stream()
            .skip(1)
            .filter(one -> !costs(one).isEmpty())
            .map(Standing::defence)
            .toList();
    if (!others.isEmpty()) {
      lines.add(
          "Other defences that harm a class or a site without an attack: %s."
              .formatted(Joiner.on("; ").join(others)));
    }
    return lines;
  }

  private List<String> costs(Standing one) {
    return control
        .beside(one)
        .map(average ->
            one.models(Heat.NONE).costs(average.models(Heat.NONE), one.metric(), Advice::score))
        .orElse(List.of());
  }

  private static List<String> row(Standing one) {
    return List.of(
        one.defence().toString(),
        score(one.metric(), one.worst()),
        score(one.metric(), one.spread()),
        PluginSpec.parse(one.worstAttack()).name(),
        score(one.metric(), one.value(Heat.NONE)),
        percent(one.success()),
        percent(one.baseline()),
        number("%.3f", one.defenceMillis()),
        Integer.toString(Sets.difference(one.scores().keySet(), Set.of(Heat.NONE)).size()),
        Integer.toString(one.scores().get(one.worstAttack()).size()),
        one.halting().isEmpty() ? "-" : String.join(",", one.halting()));
  }

  private static Optional<String> useless(Standing one, String attack) {
    List<String> reasons = one.models(attack).useless();
    return reasons.stream()
        .findFirst()
        .map(reason ->
            "Warning: the model of %s is useless %s (%s of %s seeds): %s."
                .formatted(
                    one.defence(),
                    attack.equals(Heat.NONE) ? "even without an attack" : "under " + attack,
                    reasons.size(),
                    one.scores().get(attack).size(),
                    reason));
  }

  /** A share in percent, and any other score as it is. */
  static String score(Criterion metric, double value) {
    return metric.isShare() || Double.isNaN(value) ? percent(value) : TextTable.number(value);
  }

  private static String percent(double share) {
    return number("%.1f", 100 * share);
  }

  private static String number(String format, double value) {
    return Double.isNaN(value) ? "-" : String.format(Locale.ROOT, format, value);
  }
}
