package dev.garrison.tools.replay;

import com.google.common.collect.ImmutableList;
import dev.garrison.core.OptionValues;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.UserPath;
import dev.garrison.core.checks.PluginChecks;
import dev.garrison.core.cli.Arguments;
import dev.garrison.core.cli.Option;
import dev.garrison.runner.cli.CommandLineOptions;
import dev.garrison.runner.cli.CommandSyntax;
import dev.garrison.runner.config.RunOptions;
import dev.garrison.runner.config.SchemaArgument;
import dev.garrison.runner.options.Flags;
import dev.garrison.runner.options.HostFlags;
import dev.garrison.runner.options.Scope;
import dev.garrison.runner.process.ConsoleProgram;
import dev.garrison.runner.state.RetiredStage;
import dev.garrison.runner.stored.SavedRun;
import dev.garrison.runner.trainers.StopSignal;
import dev.garrison.runner.training.Kinds;
import dev.garrison.runner.weights.KeptSchema;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** Looks at a run again. Exit status 1 if it does not verify. */
public final class Replay extends ConsoleProgram {
  private static final CommandSyntax SYNTAX =
      new CommandSyntax(
          "garrison replay DIR [--aggregator NAME... | --verify FROM..TO]",
          "Applies rules to the proposals saved by garrison train --record-proposals, or"
              + " verifies a run.\n\nOptions:",
          "\nExit status: 0 done, 1 a step differs or the machine failed, 2 a mistake in the command, 130 interrupted.",
          "DIR");
  static final Option<List<String>> AGGREGATOR =
      SYNTAX.many("aggregator", "NAME", "rules to run over the proposals; default: the run's");

  static {
    // The run's own options read these two
    SYNTAX.many(
        Flags.PRE_AGGREGATORS.name(),
        "SPEC",
        "before each rule; default: the run's; without a value: none");
    SYNTAX.one(
        Flags.NB_DECL_BYZ_WORKERS.name(), "F", "the f that the rules get; default: the run's");
  }

  static final Option<Path> OUT =
      SYNTAX.path(
          "out", "NAME", "where table and figure go, without an extension; default DIR/replay");
  private static final Option<String> VERIFY =
      SYNTAX.one(
          "verify",
          "FROM..TO",
          "compute the steps after FROM again, and compare their checksums; '..' for all");
  private static final Option<ImmutableList<Path>> PLUGINS =
      SYNTAX.many(
          "plugins",
          "PATH",
          CommandLineOptions::plugins,
          "jars or class folders with plugins; those that the run names are not loaded automatically");

  private Replay() {}

  /**
   * Runs the program and ends the process with its status.
   *
   * @param words the command line, see {@code --help}
   */
  public static void main(String[] words) throws InterruptedException {
    exit(() -> run(StopSignal.install(), words));
  }

  static int run(StopSignal stop, String... words) throws InterruptedException {
    return SYNTAX.run(words, arguments -> perform(stop, arguments));
  }

  private static int perform(StopSignal stop, Arguments arguments) throws IOException {
    Path dir = UserPath.parse(arguments.operand(0, "DIR", "name the folder of a run"));
    SavedRun saved = SavedRun.read(dir);
    try (PluginRegistry registry = PluginRegistry.load(Kinds.ALL, PLUGINS.get(arguments));
        PluginChecks checks = new PluginChecks(line -> System.err.println("warn: " + line))) {
      OptionValues stored =
          RunOptions.check(RetiredStage.replacedIn(saved.options(registry), saved));
      if (VERIFY.isGiven(arguments) && HostFlags.SITES.isGiven(stored)) {
        throw VERIFY.refusal(
            "needs the training examples, which stayed at the sites; leave it out");
      }
      OptionValues run =
          local(
              VERIFY.isGiven(arguments)
                  ? KeptSchema.ofStoredRun(registry, stored, dir)
                  : SchemaArgument.ofStoredRun(stored, dir));
      if (Flags.NO_PLUGIN_CHECKS.isGiven(run)) {
        checks.turnOff();
      }
      if (!VERIFY.isGiven(arguments)) {
        return new RuleReplay(checks.attachTo(registry), dir, run, arguments).run(stop);
      }
      Option.refuseOthers(
          arguments, "does not go with --verify; leave one of the two out", VERIFY, PLUGINS);
      return new Verification(registry, dir, run).run(VERIFY.get(arguments), stop);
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
