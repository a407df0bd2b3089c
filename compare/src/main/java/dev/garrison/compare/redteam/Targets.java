package dev.garrison.compare.redteam;

import com.google.common.collect.Maps;
import com.google.common.collect.Sets;
import dev.garrison.attacks.Attack;
import dev.garrison.cluster.attack.LocalAttacks;
import dev.garrison.compare.options.StandardAttacks;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.UserException;
import dev.garrison.experiments.ExampleAccess;
import dev.garrison.experiments.Experiment;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.notes.AttackNotes;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The targeted attacks of a red team. {@code --max-attack-success} judges them, and {@code
 * --require} only those that the user named.
 *
 * @param attacks those that run
 * @param unnamed those of them that run by default
 * @param unfit the reason for each default attack that does not fit the data
 * @param limit the greatest success that passes
 * @param chosen those of the attacks whose triggers the clean run chooses
 */
record Targets(
    Set<String> attacks,
    Set<String> unnamed,
    Map<String, String> unfit,
    OptionalDouble limit,
    ChosenTriggers chosen) {
  static final String LIMIT = "max-attack-success";
  static final Targets NONE =
      new Targets(Set.of(), Set.of(), Map.of(), OptionalDouble.empty(), ChosenTriggers.NONE);

  /**
   * Sorts out the attacks of a plan. Reads the data if some were not named.
   *
   * @throws UserException if there is a limit, and no attack for it
   */
  static Targets of(Plan plan, OptionalDouble limit) {
    PluginRegistry registry = plan.registry();
    Set<String> attacks = new LinkedHashSet<>();
    for (String attack : plan.attacks()) {
      PluginSpec spec = PluginSpec.parse(attack);
      if (registry.knows(Attack.KIND, spec.name()) && LocalAttacks.isTargeted(registry, spec)) {
        attacks.add(attack);
      }
    }
    Set<String> unnamed = new LinkedHashSet<>(attacks);
    // These are not targeted, but need classes or real inputs
    Set<String> particular =
        Sets.union(StandardAttacks.NEEDING_CLASSES, Set.of("label-flip", "input-corruption"));
    plan.attacks().stream().filter(particular::contains).forEach(unnamed::add);
    plan.request().attacks().ifPresent(unnamed::removeAll);
    Map<String, String> unfit =
        new LinkedHashMap<>(unnamed.isEmpty() ? Map.of() : unfit(plan, registry, unnamed));
    attacks.removeAll(unfit.keySet());
    ChosenTriggers chosen = ChosenTriggers.of(plan);
    chosen.obstacle().ifPresent(why -> unfit.put(ChosenTriggers.NAME, why));
    attacks.addAll(chosen.families().keySet());
    unnamed.addAll(Sets.difference(chosen.families().keySet(), Set.copyOf(plan.attacks())));
    if (limit.isPresent() && attacks.isEmpty()) {
      throw UserException.option(
          LIMIT,
          "no targeted attack would run; name one for these data, like --attacks 'standard,backdoor,columns:(age=99),target:yes'");
    }
    return new Targets(attacks, Sets.intersection(unnamed, attacks), unfit, limit, chosen);
  }

  private static Map<String, String> unfit(
      Plan plan, PluginRegistry registry, Set<String> attacks) {
    RunConfig config = plan.config(attacks.iterator().next());
    Experiment experiment = plan.readQuietly(config);
    Map<String, String> unfit = new LinkedHashMap<>();
    for (String attack : attacks) {
      try {
        LocalAttacks.check(
            registry, PluginSpec.parse(attack), experiment, config.population().byzantine().size());
        if (experiment.test().access() == ExampleAccess.ABSENT
            && LocalAttacks.isTargeted(registry, PluginSpec.parse(attack))) {
          unfit.put(attack, attack + ": measuring it needs --test-data");
        }
      } catch (UserException e) {
        unfit.put(attack, e.getMessage());
      }
    }
    return unfit;
  }

  /** The unfit attacks, except the backdoors that run with chosen triggers instead. */
  Map<String, String> leftOut() {
    Set<String> replaced =
        chosen.space().stream()
            .flatMap(space -> chosen.families().values().stream().map(space::attackName))
            .collect(Collectors.toSet());
    return Maps.filterKeys(unfit, attack -> !replaced.contains(attack));
  }

  /** A line for each attack that was left out. */
  List<String> notes() {
    return leftOut().values().stream().map(reason -> AttackNotes.DID_NOT_APPLY + reason).toList();
  }

  /** The attacks with a run above the limit, or one that proves nothing; empty if all pass. */
  Optional<String> above(List<Row> rows) {
    List<String> failed = new ArrayList<>();
    for (Row row : rows) {
      if (limit.isEmpty() || !attacks.contains(row.attack())) {
        continue;
      }
      double most = row.rates(Detail::success).max().orElse(0);
      double ceiling = row.rates(Detail::ceiling).max().orElse(0);
      if (most > limit.getAsDouble()) {
        double baseline = row.rates(Detail::baseline).max().orElse(0);
        boolean unreachable = chosen.has(row.attack()) && baseline > limit.getAsDouble();
        failed.add(
            row.attack()
                + " "
                + AttackTable.decimals(most)
                + (unreachable
                    ? " (" + AttackTable.decimals(baseline) + " even without an attack)"
                    : ""));
      } else if (ceiling > limit.getAsDouble()) {
        // No bundled attack is made for a vote, so a better one may reach it
        failed.add(row.attack() + " with a ceiling of " + AttackTable.decimals(ceiling));
      } else if (!row.trials().stream().allMatch(trial -> trial.detail().isEvidence())) {
        failed.add(row.attack() + " not measured");
      }
    }
    return failed.isEmpty() ? Optional.empty() : Optional.of(String.join("; ", failed));
  }
}
