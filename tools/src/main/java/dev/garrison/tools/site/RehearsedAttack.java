package dev.garrison.tools.site;

import dev.garrison.attacks.python.RowAttacks;
import dev.garrison.core.OptionValues;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.UserException;
import dev.garrison.runner.options.Abilities;
import dev.garrison.runner.options.Flags;
import dev.garrison.runner.transport.sites.ForgedUpdates;
import java.util.Optional;

/**
 * How the liars of a rehearsal lie.
 *
 * @param spec the attack with its arguments
 * @param isLocal whether each liar changes its own update; otherwise the server forges them all
 */
record RehearsedAttack(String spec, boolean isLocal) {
  static final RehearsedAttack DEFAULT = new RehearsedAttack("blind-inversion,factor:10", true);

  /** Reads {@code --local-attack}, or else the server's {@code --attack}, and checks it. */
  static RehearsedAttack read(Optional<String> local, OptionValues server) {
    Optional<String> any = Flags.ATTACK.find(server).map(PluginSpec::toString);
    if (local.isPresent() && any.isPresent()) {
      throw new UserException("--attack, --local-attack: give one of the two, not both");
    } else if (any.isPresent()) {
      // A site has only the bundled attacks, so a local one is checked against those too
      return new RehearsedAttack(
          any.get(),
          check("attack", any.get(), server) && check("attack", any.get(), OptionValues.none()));
    } else if (local.isPresent() && !check("local-attack", local.get(), OptionValues.none())) {
      throw UserException.option(
          "local-attack",
          local.get(),
          "needs the other sites' updates; give it as --attack, or take a local attack");
    }
    return local.map(spec -> new RehearsedAttack(spec, true)).orElse(DEFAULT);
  }

  private static boolean check(String option, String spec, OptionValues plugins) {
    try (PluginRegistry registry = Abilities.pluginsAtHand(plugins)) {
      return RowAttacks.check(registry, PluginSpec.parse(spec), ForgedUpdates.REMEDY);
    } catch (UserException e) {
      throw e.inOption(option);
    }
  }

  /** Says which attacks a rehearsal with so many liars leaves untested. */
  String untested(int liars) {
    String possible =
        liars == 0
            ? "any liar (try --liars 1 --attack drift)"
            : isLocal
                ? "liars that adapt to the defence (try --attack drift, or optimal-empire)"
                : "attacks other than " + PluginSpec.parse(spec).name();
    return possible
        + "; a rehearsal cannot run backdoors or other attacks that need the data or the model";
  }
}
