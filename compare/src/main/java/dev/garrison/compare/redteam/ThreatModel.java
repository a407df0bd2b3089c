package dev.garrison.compare.redteam;

import com.google.common.collect.Lists;
import dev.garrison.attacks.Attack;
import dev.garrison.attacks.HiddenBackdoor;
import dev.garrison.attacks.LocalAttack;
import dev.garrison.compare.options.SameShards;
import dev.garrison.compare.options.StandardAttacks;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.runner.config.WorkerRoles;
import dev.garrison.runner.options.Flags;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Says what a red team's results show: who attacked, with what knowledge, and for how long. */
final class ThreatModel {
  private ThreatModel() {}

  /** Sentences for the verdict; none if nobody attacks. */
  static List<String> describe(Plan plan, PluginRegistry registry) {
    List<String> attacks =
        plan.attacks().stream()
            .filter(attack -> !attack.equals(RedTeamRequest.NONE))
            .map(plan::runnable)
            .toList();
    if (attacks.isEmpty()) {
      return List.of();
    }
    WorkerRoles roles = plan.config(attacks.get(0)).population();
    List<String> lines = new ArrayList<>();
    lines.add(origin(plan));
    plan.selection().obstacles().values().forEach(why -> lines.add("Left out " + why + "."));
    lines.add(
        "An attacker who controls %d of %d workers, and knows %s, can do at least this much harm in %d steps. Other attacks may do more. This verdict holds only for runs of %<d steps, since harm can grow with every step; test for as long as you will train."
            .formatted(
                roles.byzantine().size(),
                roles.workers(),
                knowledge(Lists.transform(attacks, PluginSpec::parse), registry),
                plan.request().steps()));
    lines.add(SameShards.describe(plan.attackerData().orElseThrow(), roles));
    if (!plan.targets().chosen().families().isEmpty()) {
      lines.add(
          "The chosen triggers are the most promising of those that hardly mislead the clean model. Other or larger triggers may succeed more often.");
    } else if (attacks.stream()
        .anyMatch(
            attack -> StandardAttacks.isBackdoor(registry, PluginSpec.parse(attack).name()))) {
      lines.add(
          "A backdoor's success holds for its trigger alone. A trigger on inputs that vary in honest data may succeed far more often.");
    }
    if (!plan.targets().attacks().isEmpty() && !evaluatesOnTheWay(plan)) {
      lines.add(
          "These runs have too few evaluations to show whether an attack's success is still rising; lower --evaluation-delta.");
    }
    return lines;
  }

  private static String origin(Plan plan) {
    AttackSelection selection = plan.selection();
    if (selection.sets().contains(AttackSelection.STANDARD)) {
      Set<String> missing = new TreeSet<>(selection.obstacles().keySet());
      plan.targets()
          .leftOut()
          .keySet()
          .forEach(attack -> missing.add(PluginSpec.parse(attack).name()));
      return "The attacks include %s%s."
          .formatted(
              StandardAttacks.title(selection.version()),
              missing.isEmpty() ? "" : ", except " + String.join(", ", missing));
    }
    return selection.sets().isEmpty()
        ? "Only the named attacks were tried; --attacks standard tries those that usually harm most."
        : "The attacks are all that apply, from which %s, is drawn."
            .formatted(StandardAttacks.title(selection.version()));
  }

  /** That of the best informed attack. */
  private static String knowledge(List<PluginSpec> attacks, PluginRegistry registry) {
    for (PluginSpec spec : attacks) {
      Class<?> type = registry.describe(Attack.KIND, spec.name()).type();
      boolean isBlind =
          type == HiddenBackdoor.class && Boolean.parseBoolean(spec.args().get("blind"));
      if (!isBlind && !LocalAttack.class.isAssignableFrom(type)) {
        return "their examples, the model, the defence and every honest proposal";
      }
    }
    return "only their examples and the model";
  }

  private static boolean evaluatesOnTheWay(Plan plan) {
    long delta = plan.request().shared().whole(Flags.EVALUATION_DELTA.name(), -1);
    return delta >= 0 && delta <= plan.request().steps() / 2;
  }
}
