package dev.garrison.runner.config;

import dev.garrison.core.OptionValues;
import dev.garrison.runner.options.Flags;
import dev.garrison.runner.options.HostFlags;
import dev.garrison.runner.options.RunOption;
import dev.garrison.runner.stored.SavedRun;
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
    IgnoredOptions ignored = new IgnoredOptions(withAttackers(given));
    ignored.findAttacks();
    RunConfig config = RunConfigReader.assemble(ignored.rest(), environment);
    Set<String> attacks = Set.copyOf(ignored.remedies.keySet());
    ignored.find(config);
    if (!ignored.remedies.keySet().equals(attacks)) {
      config = RunConfigReader.assemble(ignored.rest(), environment);
    }
    WithoutEffect.refuse(config);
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

  /** As in sweeps and red teams, f workers run an attack unless their number is given. */
  private static OptionValues withAttackers(OptionValues given) {
    int f = Flags.NB_DECL_BYZ_WORKERS.get(given);
    boolean unsaid =
        Flags.ATTACK.isGiven(given)
            && !Flags.NB_REAL_BYZ_WORKERS.isGiven(given)
            && !Flags.BYZANTINE_IDS.isGiven(given);
    return unsaid && f > 0 && !resumesUnattacked(given)
        ? given.with(Flags.NB_REAL_BYZ_WORKERS.name(), f)
        : given;
  }

  /** Releases up to 0.8.0 dropped an attack without a number, and such a command still resumes. */
  private static boolean resumesUnattacked(OptionValues given) {
    return !HostFlags.OVERWRITE.isGiven(given)
        && HostFlags.CHECKPOINT_DIR
            .get(given)
            .flatMap(SavedRun::findIntact)
            .filter(run -> !run.identity().has(Flags.ATTACK))
            .isPresent();
  }

  private void findAttacks() {
    if (Flags.ATTACK.isGiven(options)
        && !Flags.NB_REAL_BYZ_WORKERS.isGiven(options)
        && resumesUnattacked(options)) {
      remedies.put(
          Flags.ATTACK.name(),
          "the run in this folder has no attackers; leave it out, or name another folder");
    }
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
