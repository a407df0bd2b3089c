package dev.garrison.tools.evaluate;

import dev.garrison.core.cli.HelpText;
import dev.garrison.core.cli.OptionSet;
import org.apache.commons.cli.Options;

/** The options of {@code bin/evaluate}: those of DETOX's evaluator, and a few more. */
final class EvaluateOptions {
  private static final String HEADER =
      "Evaluates every checkpoint of a run on the test examples, the oldest first, and"
          + " waits for the next one until the run is over. Runs are those of garrison detox"
          + " and garrison train.\n\nOptions:";
  private static final String FOOTER =
      "\nPrec@5 is the share of examples whose class is among the five with the greatest outputs. Exit"
          + " status: 0 all is evaluated, or ended by a signal; 1 the machine failed; 2 a mistake in the"
          + " command, or an option that contradicts the run.";

  private EvaluateOptions() {}

  static Options all() {
    OptionSet all = OptionSet.withHelp();
    all.one(
        "model-dir",
        "DIR",
        "in place of RUN: a folder in which a run may begin later; default output/models");
    all.one(
        "eval-freq",
        "N",
        "evaluate only checkpoints whose step is a multiple of this; default: all");
    all.one("eval-batch-size", "N", "examples computed at once; default: as the run does");
    all.one("network", "NET", "like ResNet18; default: the run's");
    all.one("dataset", "NAME", "like Cifar10; default: the run's");
    all.one("last-step", "N", "end when the checkpoints up to this step are evaluated");
    all.one("csv", "FILE", "append a line for each checkpoint to this file as well");
    return all.options();
  }

  static String help(int width) {
    return HelpText.of(width, "garrison evaluate RUN [options]", HEADER, all(), FOOTER);
  }
}
