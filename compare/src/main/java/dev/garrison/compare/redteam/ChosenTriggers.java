package dev.garrison.compare.redteam;

import com.google.common.collect.Iterables;
import com.google.common.collect.Lists;
import com.google.common.collect.Maps;
import dev.garrison.attacks.Attack;
import dev.garrison.compare.options.StandardAttacks;
import dev.garrison.compare.triggers.TriggerProbe;
import dev.garrison.compare.triggers.TriggerSpace;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.UserException;
import dev.garrison.experiments.Experiment;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.config.TriggerFamily;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A red team's backdoors whose triggers each seed's clean run chooses.
 *
 * @param families by their names among the attacks
 * @param space empty if there are none
 * @param obstacle why a set has none
 */
record ChosenTriggers(
    Map<String, TriggerFamily> families, Optional<TriggerSpace> space, Optional<String> obstacle) {
  static final ChosenTriggers NONE =
      new ChosenTriggers(Map.of(), Optional.empty(), Optional.empty());

  /** How reports call them together. */
  static final String NAME = "chosen triggers";

  /**
   * Reads the data if the plan asks for any.
   *
   * @throws UserException if a family that was named does not fit them
   */
  static ChosenTriggers of(Plan plan) {
    PluginRegistry registry = plan.registry();
    List<TriggerFamily> named =
        plan.attacks().stream()
            .flatMap(attack -> TriggerFamily.find(registry, attack).stream())
            .toList();
    boolean all = plan.selection().choosesTriggers();
    if (named.isEmpty() && !all) {
      return NONE;
    }
    RunConfig config = plan.config(RedTeamRequest.NONE);
    Experiment data = plan.readQuietly(config);
    TriggerSpace space;
    try {
      space = new TriggerSpace(registry, config, data);
    } catch (UserException e) {
      if (!named.isEmpty()) {
        throw UserException.option("attacks", named.get(0).label() + ": " + e.getMessage())
            .because(e);
      }
      return new ChosenTriggers(
          Map.of(), Optional.empty(), Optional.of(NAME + ": " + e.getMessage()));
    }
    for (TriggerFamily family : named) {
      if (!space.withPlainForms().contains(family)) {
        throw UserException.option(
            "attacks",
            "%s does not fit these data; give one of %s"
                .formatted(
                    family.label(),
                    String.join(
                        ", ", Lists.transform(space.withPlainForms(), TriggerFamily::label))));
      }
    }
    Set<TriggerFamily> wanted = new LinkedHashSet<>();
    if (all) {
      int version = plan.selection().version();
      boolean hasPlain = StandardAttacks.hasJoined(StandardAttacks.PLAIN_BACKDOOR, version);
      wanted.addAll(hasPlain ? space.withPlainForms() : space.families());
    }
    wanted.addAll(named);
    return new ChosenTriggers(
        Maps.uniqueIndex(
            Iterables.filter(wanted, family -> !registry.knows(Attack.KIND, family.label())),
            TriggerFamily::label),
        Optional.of(space),
        Optional.empty());
  }

  boolean has(String attack) {
    return families.containsKey(attack);
  }

  /** An attack as the runner knows it, given what the clean run has chosen. */
  String resolve(String attack, TriggerProbe.Result clean) {
    return has(attack) ? space.orElseThrow().attack(families.get(attack), clean) : attack;
  }
}
