package dev.garrison.runner.config;

import dev.garrison.core.OptionValues;
import dev.garrison.core.UserException;
import dev.garrison.runner.options.Flags;
import dev.garrison.runner.options.HostFlags;
import dev.garrison.runner.options.RunOption;
import java.util.List;

/**
 * Refuses options that have no effect in combination with the others: users who set an option that
 * is ignored would report wrong results. Values that turn something off, {@code -} or a negative
 * number, are always accepted.
 */
public final class WithoutEffect {
  private WithoutEffect() {}

  static void refuse(RunConfig config) {
    OptionValues options = config.options();
    if (config.cluster().isEmpty()) {
      String remedy = "needs a cluster; give --server with more than one node";
      List.of(HostFlags.UDP, HostFlags.MAX_UNUSED_SHARE, HostFlags.NO_SEND_DATA)
          .forEach(option -> option.refuseIfGiven(options, remedy));
      if (config.peers().isEmpty()) {
        List.of(HostFlags.INSECURE, HostFlags.CREDENTIALS, HostFlags.RESYNC)
            .forEach(option -> option.refuseIfGiven(options, remedy));
      }
      refuse(
          options,
          HostFlags.ADDRESS_BOOK,
          "tells where the nodes of --server are; give that, or leave it out");
    }
    if (config.outputs().runDir().isEmpty()) {
      refuse(options, HostFlags.RECORD_PROPOSALS, "needs a run folder; leave it out");
    }
    if (!config.selection().isOn()) {
      refuse(options, Flags.VALIDATION_DELTA, "goes with --early-stopping STEPS or --keep-best");
    }
    if (config.attack().isEmpty()) {
      refuse(options, Flags.BYZANTINE_PLACEMENT, "goes with --nb-real-byz-workers B");
    }
    IgnoredOptions.of(config)
        .forEach((option, remedy) -> {
          throw UserException.option(option, remedy);
        });
  }

  private static void refuse(OptionValues options, RunOption<?> idle, String remedy) {
    if (!asksForNothing(options, idle.name())) {
      idle.refuseIfGiven(options, remedy);
    }
  }

  /** Whether the value of an option turns it off. */
  public static boolean asksForNothing(OptionValues options, String option) {
    return options.text(option).orElse("").startsWith("-");
  }
}
