package dev.garrison.runner.cli;

import dev.garrison.core.cli.HelpText;
import java.util.List;
import org.apache.commons.cli.Options;

/** The texts of {@code --help}. */
public final class HelpPage {
  private static final String HEADER =
      "Trains a TensorFlow model on n workers, some of them Byzantine, under a gradient aggregation"
          + " rule.";
  private static final String FOOTER =
      "\nPlugins are named like multi-krum or multi-krum,m:5; --aggregator-args m:5 is"
          + " the same. Exit status: 0 done, or shut down gracefully on a signal; 1 the machine"
          + " failed; 2 a mistake in the command; 3 the model diverged; 130 ended at once by a"
          + " second Ctrl-C; with --client, the run's, or 130 if the client detached and the"
          + " run continues.";

  private static final String USAGE = "garrison train --aggregator NAME --nb-workers N [options]";
  private static final List<String> FIRST =
      List.of(
          "experiment",
          "dataset",
          "model",
          "batch-size",
          "partition",
          "aggregator",
          "pre-aggregators",
          "attack",
          "learning-rate",
          "lr",
          "plugins",
          "max-step",
          "epochs",
          "seed",
          "nb-workers",
          "nb-decl-byz-workers",
          "f",
          "nb-real-byz-workers",
          "worker-momentum",
          "checkpoint-dir",
          "config",
          "from");
  private static final String EXAMPLE =
"""

Example:
  garrison train --model mlp \\
    --aggregator median --lr 0.1 \\
    --nb-workers 11 --f 2 \\
    --nb-real-byz-workers 2 \\
    --attack reverse --max-step 300
""";

  private HelpPage() {}

  /** The options that most runs need, and an example. */
  public static String brief(int width) {
    Options all = CommandLineOptions.all();
    all.getOption("epochs").setDescription(all.getOption("max-epoch").getDescription());
    Options first = new Options();
    FIRST.forEach(name -> first.addOption(all.getOption(name)));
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
    return HelpText.of(width, USAGE, HEADER + "\n\nOptions:", CommandLineOptions.all(), FOOTER);
  }
}
