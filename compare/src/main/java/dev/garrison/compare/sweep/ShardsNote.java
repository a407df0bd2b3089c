package dev.garrison.compare.sweep;

import dev.garrison.attacks.Attack;
import dev.garrison.attacks.LocalAttack;
import dev.garrison.compare.sweep.grid.Setting;
import dev.garrison.core.PluginRegistry;
import dev.garrison.runner.options.Flags;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Says what the attackers of a grid hold, if its cells differ in that. A cell is a plain run, so
 * only the key {@code attacker-data} changes it.
 */
final class ShardsNote {
  private ShardsNote() {}

  /** Returns a sentence if some cells have a colluding attack, and others a local one or none. */
  static Optional<String> of(List<Setting> cells, PluginRegistry registry) {
    Set<Boolean> colluding = new HashSet<>();
    for (Setting cell : cells) {
      boolean sharesAreFixed =
          !cell.get(Flags.ATTACKER_DATA.name()).isEmpty()
              || !cell.get(Flags.ASSIGNMENT.name()).isEmpty()
              || cell.get(Flags.BYZANTINE_PLACEMENT.name()).equals("anew")
              || cell.get(Flags.TRAINER.name()).startsWith("ensemble");
      if (!sharesAreFixed) {
        colluding.add(colludes(cell.get(Flags.ATTACK.name()), registry));
      }
    }
    return colluding.size() < 2
        ? Optional.empty()
        : Optional.of(
            "Attackers that forge rows hold no data, unless each worker has its own, so the honest workers' examples can differ between this grid's attacks. The key \"attacker-data\": \"copied\" keeps them the same.");
  }

  private static boolean colludes(String attack, PluginRegistry registry) {
    String name = attack.replaceFirst(",.*", "");
    return registry.knows(Attack.KIND, name)
        && !LocalAttack.class.isAssignableFrom(registry.describe(Attack.KIND, name).type());
  }
}
