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
  private final OptionValues options;

  private WithoutEffect(OptionValues options) {
    this.options = options;
  }

  static void refuse(OptionValues options, RunConfig config) {
    if (config.cluster().isEmpty()) {
      String remedy = "needs a cluster; give --server with more than one node";
      HostFlags.UDP.refuseIfGiven(options, remedy);
      HostFlags.MAX_UNUSED_SHARE.refuseIfGiven(options, remedy);
      HostFlags.NO_SEND_DATA.refuseIfGiven(options, remedy);
      if (config.peers().isEmpty()) {
        List.of(HostFlags.INSECURE, HostFlags.CREDENTIALS, HostFlags.RESYNC)
            .forEach(option -> option.refuseIfGiven(options, remedy));
      }
    }
    WithoutEffect all = new WithoutEffect(options);
    all.unless(
        config.cluster().isPresent(),
        "tells where the nodes of --server are; give that, or leave it out",
        HostFlags.ADDRESS_BOOK);
    all.unless(
        config.outputs().runDir().isPresent(),
        "needs a run folder; leave it out",
        HostFlags.RECORD_PROPOSALS);
    all.unless(
        Flags.EARLY_STOPPING.get(options) > 0 || Flags.KEEP_BEST.isGiven(options),
        "goes with --early-stopping STEPS or --keep-best",
        Flags.VALIDATION_DELTA);
    all.unless(
        config.attack().isPresent(),
        "goes with --nb-real-byz-workers B",
        Flags.BYZANTINE_PLACEMENT);
    IgnoredOptions.of(config)
        .forEach(
            (option, remedy) -> {
              throw UserException.option(option, remedy);
            });
  }

  private void unless(boolean effective, String remedy, RunOption<?>... idle) {
    for (RunOption<?> option : idle) {
      if (!effective && !asksForNothing(options, option.name())) {
        option.refuseIfGiven(options, remedy);
      }
    }
  }

  /** Whether the value of an option turns it off. */
  public static boolean asksForNothing(OptionValues options, String option) {
    return options.text(option).orElse("").startsWith("-");
  }
}
