package dev.garrison.runner.options;

import dev.garrison.core.OptionValues;
import dev.garrison.core.PluginSpec;
import java.util.Set;

/** Reads and sets the algorithm of the trainer {@code peer-to-peer} in a run's options. */
public final class PeerAlgorithmOption {
  /** The trainer's argument. */
  public static final String ALGORITHM = "algorithm";

  /** The algorithm that f chooses. */
  public static final String ROBUST = "ios";

  /** The algorithm whose radius follows from f, unless it has a {@code tau}. */
  static final String CLIPPING = "ss-clip";

  private static final String PLAIN = "gossip";

  private PeerAlgorithmOption() {}

  /** Returns whether a trainer takes the argument. */
  public static boolean appliesTo(PluginSpec trainer) {
    return trainer.name().equals("peer-to-peer");
  }

  /** Returns whether the trainer's own arguments tell the nodes how many neighbours may lie. */
  public static boolean statesLiars(PluginSpec trainer) {
    return trainer.args().containsKey("b")
        || "true".equalsIgnoreCase(trainer.args().get("known-b"));
  }

  /** Returns whether the algorithm clips at a radius that is infinite without liars. */
  static boolean clipsByLiars(PluginSpec trainer) {
    PluginSpec algorithm = PluginSpec.parse(trainer.args().getOrDefault(ALGORITHM, PLAIN));
    return algorithm.name().equals(CLIPPING) && !algorithm.args().containsKey("tau");
  }

  /** Returns whether the options name the algorithm that f chooses. */
  public static boolean isRobust(OptionValues options) {
    return ROBUST.equals(Flags.TRAINER.get(options).args().get(ALGORITHM));
  }

  /** Returns whether peers have an f, but no algorithm. */
  public static boolean isLeftOpen(OptionValues options) {
    PluginSpec trainer = Flags.TRAINER.get(options);
    return appliesTo(trainer)
        && !trainer.args().containsKey(ALGORITHM)
        && Flags.NB_DECL_BYZ_WORKERS.get(options) > 0;
  }

  /** Returns the options with an algorithm. */
  public static OptionValues with(OptionValues options, String algorithm) {
    return options
        .without(Set.of("trainer-args"))
        .with(Flags.TRAINER.name(), Flags.TRAINER.get(options).set(ALGORITHM, algorithm));
  }

  /** Returns a stored run's options with its algorithm, which is gossip if they name none. */
  public static OptionValues namedIn(OptionValues stored) {
    return isLeftOpen(stored) ? with(stored, PLAIN) : stored;
  }
}
