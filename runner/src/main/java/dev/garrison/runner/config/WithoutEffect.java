package dev.garrison.runner.config;

import dev.garrison.core.OptionValues;
import dev.garrison.core.UserException;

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
    WithoutEffect all = new WithoutEffect(options);
    all.unless(
        config.cluster().isPresent(),
        "tells where the nodes of --server are; give that, or leave it out",
        "address-book");
    all.unless(
        config.behaviour().recording().isPresent(),
        "goes with --record-proposals EVERY",
        "record-limit");
    all.unless(
        config.outputs().runDir().isPresent()
            && config.hasOneServer()
            && !options.has("assignment"),
        "needs a run folder and one server, without --assignment; leave it out",
        "record-proposals");
    all.unless(
        config.hasOneServer() && !options.has("assignment"),
        "goes with one server, without --assignment; leave it out",
        "worker-clip");
    all.unless(options.has("attack"), "goes with --attack NAME", "attack-args");
    all.unless(options.has("local-attack"), "goes with --local-attack NAME", "local-attack-args");
    all.unless(
        config.attack().isPresent(), "goes with --nb-real-byz-workers B", "byzantine-placement");
    all.unless(
        options.has("server"),
        "names a job of a cluster; give --server, or leave it out",
        "ps-job-name",
        "wk-job-name",
        "ev-job-name");
    all.unless(
        config.evaluates(),
        "evaluations are off; leave it out, or give --evaluation-delta STEPS",
        "evaluation-file",
        "evaluation-wait");
    all.unless(
        config.summary().isEnabled(),
        "summaries are off; leave it out, or give --summary-delta STEPS",
        "summary-dir");
    all.unless(
        config.outputs().summaryDir().isPresent(),
        "no summaries are written; say where, with --summary-dir DIR",
        "summary-delta",
        "summary-period");
    all.unless(
        config.outputs().runDir().isPresent(),
        "no checkpoints are saved with --checkpoint-dir -; leave one of the two out",
        "checkpoint-delta",
        "checkpoint-period",
        "checkpoint-keep");
    all.unless(
        config.checkpoint().isEnabled(),
        "checkpoints are off; leave it out, or give --checkpoint-delta STEPS",
        "checkpoint-keep");
  }

  private void unless(boolean effective, String remedy, String... names) {
    for (String option : names) {
      if (!effective && options.has(option) && !asksForNothing(options, option)) {
        throw UserException.option(option, remedy);
      }
    }
  }

  /** Whether the value of an option turns it off. */
  public static boolean asksForNothing(OptionValues options, String option) {
    return options.text(option).orElse("").startsWith("-");
  }
}
