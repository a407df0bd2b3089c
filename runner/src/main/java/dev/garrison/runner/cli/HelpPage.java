package dev.garrison.runner.cli;

import dev.garrison.core.cli.HelpText;
import dev.garrison.runner.options.Flags;
import dev.garrison.runner.options.HostFlags;
import dev.garrison.runner.options.RunOption;
import java.util.List;
import java.util.Map;
import org.apache.commons.cli.Options;

/** The texts of {@code --help}. */
public final class HelpPage {
  private static final String HEADER =
      "Trains a TensorFlow model on n workers, some of them Byzantine, under a gradient aggregation"
          + " rule. FILE is your own table, .npz file or folder of class folders: Garrison then chooses the options that you leave out, and prints the full command. Without FILE, give --nb-workers, and --f or --aggregator.";
  private static final String FOOTER =
      "\nPlugins are named like multi-krum or multi-krum,m:5; --aggregator-args m:5 is"
          + " the same. Exit status: 0 done, or a signal ended a run without a length; 1 the machine"
          + " failed; 2 a mistake in the command; 3 the model diverged, most steps were skipped, or a peer ended alone or never started; 128 plus the signal's number if it was stopped before its last step; 130 ended at once by a"
          + " second Ctrl-C; with --client, the run's, or 130 if the client detached and the"
          + " run continues.";

  private static final String USAGE = "garrison train [FILE] [options]";
  private static final List<RunOption<?>> FIRST =
      List.of(
          Flags.EXPERIMENT,
          Flags.MODEL,
          Flags.BATCH_SIZE,
          Flags.PARTITION,
          Flags.AGGREGATOR,
          Flags.PRE_AGGREGATORS,
          Flags.ATTACK,
          Flags.LOCAL_ATTACK,
          Flags.LEARNING_RATE,
          Flags.PLUGINS,
          Flags.MAX_STEP,
          Flags.MAX_EPOCH,
          Flags.SEED,
          Flags.NB_WORKERS,
          Flags.NB_DECL_BYZ_WORKERS,
          Flags.NB_REAL_BYZ_WORKERS,
          Flags.NB_LOCAL_BYZ_WORKERS,
          Flags.WORKER_MOMENTUM,
          HostFlags.CHECKPOINT_DIR,
          HostFlags.CONFIG,
          HostFlags.SERVER);

  /** Shorter descriptions, which keep the brief help on one page. */
  private static final Map<RunOption<?>, String> SUMMARIES =
      Map.of(
          Flags.EXPERIMENT, "model and data set to train; default digits",
          Flags.AGGREGATOR,
              "gradient aggregation rule (GAR); default with --f: the recommended defence",
          Flags.PRE_AGGREGATORS, "stages before the rule, in order",
          Flags.ATTACK, "attack of the simulated Byzantine workers",
          Flags.NB_LOCAL_BYZ_WORKERS, "number of workers that run --local-attack",
          Flags.PLUGINS, "jars or class folders with your own plugins",
          Flags.LOCAL_ATTACK, "attack inside a worker, on its own node",
          Flags.LEARNING_RATE, "a number, or a schedule",
          HostFlags.SERVER, "cluster to train on, as its server");

  private static final String EXAMPLE =
"""

Examples:
  garrison train my.csv --label churn
  garrison train --model mlp \\
    --nb-workers 11 --f 2 \\
    --nb-real-byz-workers 2 \\
    --attack reverse --max-step 300
""";

  private HelpPage() {}

  /** The options that most runs need, and an example. */
  public static String brief(int width) {
    Options all = CommandLineOptions.withLabel();
    SUMMARIES.forEach((option, text) -> all.getOption(option.name()).setDescription(text));
    Options first = new Options().addOption(all.getOption(CommandLineOptions.LABEL));
    for (RunOption<?> option : FIRST) {
      if (option.equals(Flags.MAX_EPOCH)) {
        all.getOption(option.alias().orElseThrow()).setDescription(option.help());
      } else {
        first.addOption(all.getOption(option.name()));
      }
      if (option.equals(Flags.AGGREGATOR)) {
        first.addOption(all.getOption(option.argsName()));
      }
      option.alias().ifPresent(alias -> first.addOption(all.getOption(alias)));
    }
    return HelpText.of(
            width,
            USAGE,
            HEADER,
            first,
            "\n--help all shows every option, --list every name, --describe NAME its arguments.")
        + EXAMPLE;
  }

  /**
   * The runner's help.
   *
   * @param width of the terminal in characters, at least 40
   */
  public static String text(int width) {
    return HelpText.of(
        width, USAGE, HEADER + "\n\nOptions:", CommandLineOptions.withLabel(), FOOTER);
  }
}
