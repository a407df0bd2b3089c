package dev.garrison.runner.outcome;

import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import dev.garrison.aggregators.Traits;
import dev.garrison.results.suspects.Inequality;
import dev.garrison.runner.defence.DefenceProperties;
import dev.garrison.runner.options.Flags;

/** Derives from a run's identity how its honest participants can differ. */
public final class Inequalities {
  private Inequalities() {}

  public static Inequality of(JsonObject identity) {
    String experiment =
        identity.get(Flags.EXPERIMENT.key()) instanceof JsonObject data
            ? data.get("name").getAsString()
            : "";
    boolean sites = experiment.equals("sites") || experiment.equals("tensors");
    // A private gradient is a sum over a share of the rows, and other gradients are means
    boolean inLength =
        experiment.equals("tensors")
            || identity.has(Flags.PRIVACY.key())
            || identity.has(Flags.SITE_TRAINING.key());
    boolean bounded =
        (DefenceProperties.has(identity, Traits.Trait.BOUNDS_COORDINATES)
                || DefenceProperties.has(identity, Traits.Trait.CLAMPS_BY_ARGUMENT))
            && identity.get(Flags.NB_DECL_BYZ_WORKERS.key()) instanceof JsonPrimitive f
            && f.getAsInt() > 0;
    return new Inequality(sites || inLength, inLength, bounded);
  }
}
