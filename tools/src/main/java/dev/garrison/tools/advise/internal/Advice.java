package dev.garrison.tools.advise.internal;

import com.google.common.collect.Sets;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.ShellWords;
import dev.garrison.runner.internal.console.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * What {@code garrison advise} prints.
 *
 * @param ranking the best first
 * @param cutShort whether the time ended before the race did
 */
record Advice(Preset preset, List<Standing> ranking, boolean cutShort, boolean interrupted) {
  /** A loss of accuracy from which the best defence gets a warning. */
  private static final double HARM = 0.1;

  String text() {
    Standing best = ranking.get(0);
    List<String> lines = new ArrayList<>();
    lines.add(
        Table.text(
            List.of(
                "defence",
                "worst",
                "sd",
                "under",
                "clean",
                "backdoor",
                "baseline",
                "ms",
                "attacks",
                "seeds"),
            ranking.stream().map(Advice::row).toList(),
            column -> column != 0 && column != 3));
    lines.add(
        "Percent on validation examples, as means over seeds. worst: accuracy under the worst attack, with its");
    lines.add(
        "standard deviation; clean: without attack. backdoor: its success; baseline: that on the clean model.");
    lines.add(
        "ms: the defence's time per step. A defence with fewer attacks or seeds was dropped early.");
    lines.addAll(preset.notes());
    best.scores().entries().stream()
        .flatMap(
            run ->
                run.getValue().remarks().stream()
                    .map(
                        remark ->
                            "%s against %s: %s.".formatted(run.getKey(), best.defence(), remark)))
        .distinct()
        .forEach(lines::add);
    lines.add("");
    lines.addAll(warnings(best));
    lines.add("This ranking is evidence, not proof: other attacks, seeds and data may change it.");
    if (best.passes(preset.options().maxSuccess())) {
      lines.add("Check the choice with garrison redteam and the same options. To train with it:\n");
      lines.add("garrison train " + ShellWords.join(preset.command(best.defence()).words()));
    } else {
      lines.add("No finalist was shown to meet --max-attack-success, so there is no advice.");
    }
    return String.join("\n", lines) + "\n";
  }

  private List<String> warnings(Standing best) {
    List<String> warnings = new ArrayList<>();
    if (interrupted) {
      warnings.add("Interrupted: this ranking rests on the runs that were done.");
    } else if (cutShort) {
      warnings.add(
          "Time ran out before all attacks and seeds were tried; a larger --budget gives more.");
    }
    if (best.accuracy(Heat.NONE) - best.worst() > HARM) {
      warnings.add(
          "Even the best defence loses %s points to %s."
              .formatted(percent(best.accuracy(Heat.NONE) - best.worst()), best.worstAttack()));
    }
    if (best.success() - best.baseline() > Backdoors.WORKS
        && preset.options().maxSuccess().isEmpty()) {
      warnings.add(
          "The best defence lets the backdoor in. If that matters, give --max-attack-success.");
    }
    return warnings;
  }

  private static List<String> row(Standing one) {
    return List.of(
        one.defence().toString(),
        percent(one.worst()),
        percent(one.spread()),
        PluginSpec.parse(one.worstAttack()).name(),
        percent(one.accuracy(Heat.NONE)),
        percent(one.success()),
        percent(one.baseline()),
        number("%.3f", one.defenceMillis()),
        Integer.toString(Sets.difference(one.scores().keySet(), Set.of(Heat.NONE)).size()),
        Integer.toString(one.scores().get(one.worstAttack()).size()));
  }

  private static String percent(double share) {
    return number("%.1f", 100 * share);
  }

  private static String number(String format, double value) {
    return Double.isNaN(value) ? "-" : String.format(Locale.ROOT, format, value);
  }
}
