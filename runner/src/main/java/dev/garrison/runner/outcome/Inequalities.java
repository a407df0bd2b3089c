package dev.garrison.runner.outcome;

import dev.garrison.aggregators.Traits;
import dev.garrison.core.PluginSpec;
import dev.garrison.results.suspects.Inequality;
import dev.garrison.runner.defence.DefenceProperties;
import dev.garrison.runner.options.Flags;
import dev.garrison.runner.stored.Identity;

/** Derives from a run's identity how its honest participants can differ. */
public final class Inequalities {
  private Inequalities() {}

  public static Inequality of(Identity identity) {
    String experiment = identity.plugin(Flags.EXPERIMENT).map(PluginSpec::name).orElse("");
    boolean sites = experiment.equals("sites") || experiment.equals("tensors");
    // A private gradient is a sum over a share of the rows, and other gradients are means
    boolean inLength =
        experiment.equals("tensors")
            || identity.has(Flags.PRIVACY)
            || identity.has(Flags.SITE_TRAINING);
    boolean bounded =
        (DefenceProperties.has(identity, Traits.Trait.BOUNDS_COORDINATES)
                || DefenceProperties.has(identity, Traits.Trait.CLAMPS_BY_ARGUMENT))
            && identity.number(Flags.NB_DECL_BYZ_WORKERS, 0) > 0;
    return new Inequality(sites || inLength, inLength, bounded);
  }
}
