package dev.garrison.runner.transport.sites;

import dev.garrison.attacks.python.RowAttacks;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.options.Flags;
import dev.garrison.runner.options.HostFlags;

/** The conditions under which a server may replace some sites' updates by those of an attack. */
public final class ForgedUpdates {
  /** The remedy for an attack that needs more than the updates. */
  public static final String REMEDY =
      "a rehearsal has only the sites' updates, so take --attack drift or --attack optimal-empire";

  private ForgedUpdates() {}

  /** Refuses a run with {@code --forge-updates} whose attack the server cannot carry out. */
  static void check(PluginRegistry registry, RunConfig config) {
    if (!config.forgesUpdates()) {
      return;
    }
    PluginSpec attack =
        config
            .attack()
            .orElseThrow(() ->
                HostFlags.FORGE_UPDATES.refusal(
                    "nobody attacks; give --attack and --nb-real-byz-workers"));
    if (RowAttacks.check(registry, attack, REMEDY)) {
      throw Flags.ATTACK.refusal(
          attack.name() + " runs inside a site; give it to that site as its local attack");
    } else if (config.arrivals().isPresent()) {
      throw Flags.ATTACK.refusal(
          attack.name()
              + " needs all updates of a round; leave --trainer out, or take a local attack");
    }
  }
}
