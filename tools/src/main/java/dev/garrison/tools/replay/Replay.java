package dev.garrison.tools.replay;

import com.google.common.collect.Sets;
import dev.garrison.compare.folders.RunFolders;
import dev.garrison.core.OptionValues;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.UserException;
import dev.garrison.core.checks.PluginChecks;
import dev.garrison.core.cli.Arguments;
import dev.garrison.core.cli.HelpText;
import dev.garrison.core.cli.OptionSet;
import dev.garrison.core.cli.Program;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.config.RunOptions;
import dev.garrison.runner.config.SchemaArgument;
import dev.garrison.runner.options.Flags;
import dev.garrison.runner.options.HostFlags;
import dev.garrison.runner.options.Scope;
import dev.garrison.runner.process.ConsoleLog;
import dev.garrison.runner.process.Terminal;
import dev.garrison.runner.state.RetiredStage;
import dev.garrison.runner.stored.SavedRun;
import dev.garrison.runner.trainers.StopSignal;
import dev.garrison.runner.training.Kinds;
import dev.garrison.runner.weights.KeptSchema;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;

/** Looks at a run again. Exit status 1 if it does not verify. */
public final class Replay {
  static {
    ConsoleLog.select();
  }

  private Replay() {}

  /**
   * Runs the program and ends the process with its status.
   *
   * @param words the command line, see {@code --help}
   */
  public static void main(String[] words) throws InterruptedException {
    Terminal.writeToItDirectly();
    System.exit(run(StopSignal.install(), words));
  }

  static int run(StopSignal stop, String... words) throws InterruptedException {
    return Program.<InterruptedException>run(() -> perform(stop, words));
  }

  private static int perform(StopSignal stop, String... words) throws IOException {
    OptionSet options = OptionSet.withHelp();
    options.many("aggregator", "NAME", "rules to run over the proposals; default: the run's");
    options.many(
        "pre-aggregators", "SPEC", "before each rule; default: the run's; without a value: none");
    options.one("nb-decl-byz-workers", "F", "the f that the rules get; default: the run's");
    options.one(
        "out", "NAME", "where table and figure go, without an extension; default DIR/replay");
    options.one(
        "verify",
        "FROM..TO",
        "compute the steps after FROM again, and compare their checksums; '..' for all");
    options.many(
        "plugins",
        "PATH",
        "jars or class folders with plugins; those that the run names are not loaded"
            + " automatically");
    Arguments arguments = Arguments.parse(options.options(), List.of("DIR"), words);
    if (arguments.has("help")) {
      System.out.print(
          HelpText.of(
              Terminal.pageWidth(),
              "garrison replay DIR [--aggregator NAME... | --verify FROM..TO]",
              "Applies rules to the proposals saved by garrison train --record-proposals, or"
                  + " verifies a run.\n\nOptions:",
              options.options(),
              "\nExit status: 0 done, 1 a step differs or the machine failed, 2 a mistake in the command, 130 interrupted."));
      return 0;
    }
    Path dir = RunFolders.named(arguments);
    try (PluginRegistry registry = PluginRegistry.load(Kinds.ALL, RunConfig.plugins(arguments));
        PluginChecks checks = new PluginChecks(line -> System.err.println("warn: " + line))) {
      SavedRun saved = SavedRun.read(dir);
      OptionValues stored =
          RunOptions.check(RetiredStage.replacedIn(saved.options(registry), saved));
      if (arguments.has("verify") && HostFlags.SITES.isGiven(stored)) {
        throw UserException.option(
            "verify", "needs the training examples, which stayed at the sites; leave it out");
      }
      OptionValues run =
          local(
              arguments.has("verify")
                  ? KeptSchema.ofStoredRun(registry, stored, dir)
                  : SchemaArgument.ofStoredRun(stored, dir));
      if (Flags.NO_PLUGIN_CHECKS.isGiven(run)) {
        checks.turnOff();
      }
      if (!arguments.has("verify")) {
        return new RuleReplay(checks.attachTo(registry), dir, run, arguments).run(stop);
      }
      Sets.difference(arguments.given(), Set.of("verify", "plugins"))
          .forEach(
              option -> {
                throw UserException.option(
                    option, "does not go with --verify; leave one of the two out");
              });
      return new Verification(registry, dir, run).run(arguments.text("verify").orElseThrow(), stop);
    }
  }

  /** The folder may be a stranger's, so it chooses neither code nor files nor machines. */
  private static OptionValues local(OptionValues stored) {
    return RunOptions.repeatable(RunOptions.anew(stored))
        .without(RunOptions.ELSEWHERE)
        .without(Flags.in(Scope.EVALUATION, Scope.DEADLINE, Scope.RECORDING, Scope.SAVING))
        .without(Flags.names(Flags.PLUGINS, HostFlags.TRACE))
        .with(HostFlags.CHECKPOINT_DIR.name(), "-");
  }
}
