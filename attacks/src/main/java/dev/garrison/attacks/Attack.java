package dev.garrison.attacks;

import dev.garrison.core.PluginKind;
import dev.garrison.core.SharedArgs;

/** What the real Byzantine workers do. One of three sorts, by who does it. */
@SharedArgs(AttackWindow.class)
public sealed interface Attack permits ColludingAttack, LocalAttack, NeighbourhoodAttack {
  /** Attacks as plugins. */
  PluginKind<Attack> KIND = PluginKind.of("attack", Attack.class);
}
