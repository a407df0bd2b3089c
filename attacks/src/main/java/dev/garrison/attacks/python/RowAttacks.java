package dev.garrison.attacks.python;

import dev.garrison.attacks.Attack;
import dev.garrison.attacks.KnownModel;
import dev.garrison.attacks.LocalAttack;
import dev.garrison.attacks.NeighbourhoodAttack;
import dev.garrison.core.Bindings;
import dev.garrison.core.ParameterRanges;
import dev.garrison.core.PluginDescription;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.Seed;
import dev.garrison.core.UserException;
import java.util.Arrays;

/** Decides which attacks can run where Python has the model and the data, and Java only rows. */
public final class RowAttacks {
  private RowAttacks() {}

  /**
   * Checks an attack and its arguments, and returns whether it is local.
   *
   * @param remedy what to do about an attack that needs more than rows
   * @throws UserException if it cannot run
   */
  public static boolean check(PluginRegistry registry, PluginSpec spec, String remedy) {
    PluginDescription plugin = registry.describe(Attack.KIND, spec.name());
    Class<?> type = plugin.type();
    if (needsModel(plugin)) {
      throw new UserException(
          spec.name() + ": needs the model's weights, not only rows; " + remedy);
    } else if (NeighbourhoodAttack.class.isAssignableFrom(type)) {
      throw new UserException(spec.name() + ": needs a graph of peers; " + remedy);
    } else if (overrides(type, "poison")) {
      throw new UserException(spec.name() + ": changes batches, not rows; " + remedy);
    } else if (overrides(type, "protocolFault")) {
      throw new UserException(spec.name() + ": sends broken messages, not rows; " + remedy);
    }
    Bindings bindings =
        Bindings.none()
            .with(Seed.class, new Seed(0))
            .with(ParameterRanges.class, ParameterRanges.whole());
    Attack attack = registry.create(Attack.KIND, spec, bindings);
    if (attack instanceof LocalAttack local && local.corruptsParameters()) {
      throw new UserException(spec + ": changes a worker's weights, not its row; " + remedy);
    }
    return attack instanceof LocalAttack;
  }

  static boolean needsModel(PluginDescription plugin) {
    return plugin.provided().contains(KnownModel.class);
  }

  private static boolean overrides(Class<?> type, String name) {
    return LocalAttack.class.isAssignableFrom(type)
        && Arrays.stream(type.getMethods())
            .anyMatch(method -> method.getName().equals(name) && !method.isDefault());
  }
}
