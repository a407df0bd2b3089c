package dev.garrison.runner.options;

import dev.garrison.core.OptionValues;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.UserException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Finds a defence that only looks robust, because nobody has told it how many workers may lie. */
public final class MissingF {
  private MissingF() {}

  /**
   * Checks the options of a new run.
   *
   * @throws UserException if a part of the defence does nothing without f, and f is not given
   */
  public static void refuse(PluginRegistry registry, OptionValues options) {
    List<String> idle = idleParts(registry, options);
    if (!idle.isEmpty()) {
      throw new UserException(
              "--f: missing, and without it %s withstands no Byzantine worker"
                  .formatted(String.join(" with ", idle)))
          .withRemedy("give the number of workers that may lie, like --f 1, or --f 0 for none");
    }
  }

  /** Returns a stored run's options with the f of 0 that it had, if a new run needs to be told. */
  public static OptionValues answered(PluginRegistry registry, OptionValues stored) {
    return idleParts(registry, stored).isEmpty()
        ? stored
        : stored.with(Flags.NB_DECL_BYZ_WORKERS.name(), 0);
  }

  private static List<String> idleParts(PluginRegistry registry, OptionValues options) {
    if (Flags.NB_DECL_BYZ_WORKERS.isGiven(options) || Flags.ROUND_F.isGiven(options)) {
      return List.of();
    }
    PluginSpec trainer = Flags.TRAINER.get(options);
    boolean peers = PeerAlgorithmOption.appliesTo(trainer);
    if (peers
        ? PeerAlgorithmOption.statesLiars(trainer)
        : !Abilities.ofTrainer(options).allows(Feature.SERVER_RULE)) {
      return List.of();
    }
    RunOption<?> rule = peers ? Flags.TRAINER : Flags.AGGREGATOR;
    Map<String, List<PluginSpec>> chain = new LinkedHashMap<>();
    for (String option : List.of(Flags.PRE_AGGREGATORS.name(), rule.name())) {
      chain.put(
          option,
          options.all(option).stream()
              .map(text -> OptionValues.spec(option, text, options.all(option + "-args")))
              .toList());
    }
    List<String> idle = new ArrayList<>(OutlierRules.among(registry, chain, 1));
    idle.removeAll(OutlierRules.among(registry, chain, 0));
    if (peers && PeerAlgorithmOption.clipsByLiars(trainer)) {
      idle.add(PeerAlgorithmOption.CLIPPING);
    }
    return idle;
  }
}
