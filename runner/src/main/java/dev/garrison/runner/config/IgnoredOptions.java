package dev.garrison.runner.config;

import dev.garrison.core.OptionValues;
import dev.garrison.runner.options.Flags;
import dev.garrison.runner.options.HostFlags;
import dev.garrison.runner.options.RunOption;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Options without effect that the first release accepted. A command line may still have them, and
 * gets a warning. Grids and Java programs never could, and nobody would see their warnings, so
 * {@link WithoutEffect} refuses them there.
 */
final class IgnoredOptions {
  private final OptionValues options;
  private final Map<String, String> remedies = new LinkedHashMap<>();

  private IgnoredOptions(OptionValues options) {
    this.options = options;
  }

  /** Reads a run without such options, and warns of each. */
  static RunConfig read(
      OptionValues given, Map<String, String> environment, Consumer<String> warnings) {
    IgnoredOptions ignored = new IgnoredOptions(given);
    ignored.findAttacks();
    RunConfig config = RunConfigReader.assemble(ignored.rest(), environment);
    Set<String> attacks = Set.copyOf(ignored.remedies.keySet());
    ignored.find(config);
    if (!ignored.remedies.keySet().equals(attacks)) {
      config = RunConfigReader.assemble(ignored.rest(), environment);
    }
    WithoutEffect.refuse(config.options(), config);
    ignored.remedies.forEach(
        (option, remedy) -> warnings.accept("--" + option + ": ignored: " + remedy));
    return config;
  }

  /** The cause and the remedy for each such option of a run, by its name. */
  static Map<String, String> of(RunConfig config) {
    IgnoredOptions ignored = new IgnoredOptions(config.options());
    ignored.find(config);
    return ignored.remedies;
  }

  private OptionValues rest() {
    return options.without(remedies.keySet());
  }

  private void findAttacks() {
    unless(
        Flags.NB_REAL_BYZ_WORKERS.isGiven(options),
        "no worker runs this attack; say how many do, with --nb-real-byz-workers B",
        Flags.ATTACK);
    findArguments(Flags.ATTACK);
    findArguments(Flags.LOCAL_ATTACK);
  }

  private void findArguments(RunOption<?> attack) {
    if (options.has(attack.argsName()) && !attack.isGiven(rest())) {
      remedies.put(attack.argsName(), "goes with " + attack + " NAME and its workers");
    }
  }

  private void find(RunConfig config) {
    unless(
        config.cluster().isPresent() || !HostFlags.SERVER.isGiven(options),
        "needs a cluster; give --server with more than one node",
        HostFlags.INSECURE,
        HostFlags.CREDENTIALS,
        HostFlags.RESYNC);
    unless(
        HostFlags.SERVER.isGiven(options),
        "names a job of a cluster; give --server, or leave it out",
        HostFlags.PS_JOB_NAME,
        HostFlags.WK_JOB_NAME,
        HostFlags.EV_JOB_NAME);
    unless(
        config.evaluates(),
        "evaluations are off; leave it out, or give --evaluation-delta STEPS",
        HostFlags.EVALUATION_FILE,
        Flags.EVALUATION_WAIT);
    unless(
        config.summary().isEnabled(),
        "summaries are off; leave it out, or give --summary-delta STEPS",
        HostFlags.SUMMARY_DIR);
    unless(
        config.outputs().summaryDir().isPresent(),
        "no summaries are written; say where, with --summary-dir DIR",
        Flags.SUMMARY_DELTA,
        Flags.SUMMARY_PERIOD);
    unless(
        config.outputs().runDir().isPresent(),
        "no checkpoints are saved with --checkpoint-dir -; leave one of the two out",
        Flags.CHECKPOINT_DELTA,
        Flags.CHECKPOINT_PERIOD,
        HostFlags.CHECKPOINT_KEEP);
    unless(
        config.checkpoint().isEnabled(),
        "checkpoints are off; leave it out, or give --checkpoint-delta STEPS",
        HostFlags.CHECKPOINT_KEEP);
  }

  private void unless(boolean effective, String remedy, RunOption<?>... idle) {
    for (RunOption<?> option : idle) {
      if (!effective
          && option.isGiven(options)
          && !WithoutEffect.asksForNothing(options, option.name())) {
        remedies.putIfAbsent(option.name(), remedy);
      }
    }
  }
}
