package dev.garrison.tools.peer;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import dev.garrison.core.cli.HelpText;
import dev.garrison.core.cli.OptionSet;
import org.apache.commons.cli.Options;

/** The command line of {@code bin/peer}: ECL-ISVR's, and a few more options. */
final class PeerOptions {
  /** Words that stand for themselves, in their order. */
  static final ImmutableList<String> OPERANDS =
      ImmutableList.of("DATASET_DIR", "OUTPUT_DIR", "OPTIMIZER", "NODE", "NODE_LIST", "HOSTS");

  /** Published options that change nothing here. */
  static final ImmutableSet<String> WITHOUT_EFFECT =
      ImmutableSet.of("cuda_device_no", "drop_rate", "last_drop_rate");

  private static final String HEADER =
      "Trains as one node of a network without a server. First prints the equivalent"
          + " garrison train command.\n\nOPTIMIZER is PdmmISVR, AdmmISVR or DSgd; or sgd or"
          + " adam, for one node alone. NODE is a name in NODE_LIST, whose addresses are in"
          + " HOSTS.\n\nOptions:";
  private static final String FOOTER =
      "\nThe same command resumes a stopped run. Exit status: 0 done, or shut down"
          + " gracefully on a signal; 1 the machine failed; 2 a mistake in the command; 3 the"
          + " model diverged; 130 ended at once by a second Ctrl-C.";

  private PeerOptions() {}

  static String help(int width) {
    return HelpText.of(
        width, "garrison peer " + String.join(" ", OPERANDS) + " [options]", HEADER, all(), FOOTER);
  }

  static Options all() {
    OptionSet set = OptionSet.withHelp();
    set.one(
        "epochs", "N", "how often a node goes through --train_data_length examples; default 1000");
    set.one("batch_size", "B", "examples of a local step; default 64");
    set.one("lr", "RATE", "learning rate; default 0.002");
    set.one("model_name", "NAME", "logistics or resnet32; default resnet32");
    set.one("dataset_name", "NAME", "cifar10 or fashion; default cifar10");
    set.one("l2_lambda", "L", "weight decay; default 0.001");
    set.one("train_data_length", "N", "examples of an epoch; default 12800");
    set.one("scheduler", "NAME", "None or StepLR; default None");
    set.one("step_size", "EPOCHS", "with StepLR: epochs from one factor to the next; default 5");
    set.one("gamma", "G", "with StepLR: the factor; default 0.9");
    set.one("seed", "S", "seed of every random choice; default 569");
    set.one(
        "credentials",
        "DIR",
        "folder of the clusters' credentials; default: where garrison deploy puts them."
            + " Nodes on loopback addresses need none");
    set.one("swap-timeout", "SECONDS", "how long a neighbour may take to answer; default 10");
    set.flag("overwrite", "start over in OUTPUT_DIR, replacing the existing run");
    for (String name : WITHOUT_EFFECT) {
      set.one(name, "X", "without effect");
    }
    return set.options();
  }
}
