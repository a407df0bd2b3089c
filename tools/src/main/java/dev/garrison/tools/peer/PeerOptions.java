package dev.garrison.tools.peer;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import dev.garrison.core.cli.Arguments;
import dev.garrison.core.cli.HelpText;
import dev.garrison.core.cli.OptionSet;
import org.apache.commons.cli.Options;

/** The command line of {@code bin/peer}: ECL-ISVR's, and a few more options. */
final class PeerOptions {
  /** Words that stand for themselves, in their order. */
  static final ImmutableList<String> OPERANDS =
      ImmutableList.of("DATASET_DIR", "OUTPUT_DIR", "OPTIMIZER", "NODE", "NODE_LIST", "HOSTS");

  /** Published options that change nothing here, with what holds instead. */
  static final ImmutableMap<String, String> WITHOUT_EFFECT =
      ImmutableMap.<String, String>builder()
          .put("cuda_device_no", "no GPU is used")
          .put("cpu", "no GPU is used")
          .put("drop_rate", "resnet32 has 0.1")
          .put("last_drop_rate", "resnet32 has 0.5")
          .put("group_channels", "resnet32 has 32")
          .put("data_init_seed", "--seed decides")
          .put("model_init_seed", "--seed decides")
          .put("skip_plots", "plots are always drawn")
          .put("loglevel", "it is INFO")
          .put("logfile", "the log is on standard error")
          .put("sleep_factor", "nodes never sleep")
          .put("async_step", "nodes are always asynchronous")
          .put("weight", "all nodes weigh the same")
          .put("amsgrad", "adam is plain Adam")
          .buildOrThrow();

  private static final ImmutableSet<String> FLAGS =
      ImmutableSet.of("cpu", "skip_plots", "async_step", "amsgrad");

  private static final String HEADER =
      "Trains as one node of a network without a server. First prints the equivalent"
          + " garrison train command.\n\nOPTIMIZER is PdmmISVR, AdmmISVR or DSgd; or sgd or"
          + " adam, for one node alone. NODE is a name in NODE_LIST, whose addresses are in"
          + " HOSTS.\n\nOptions:";
  private static final String FOOTER =
      "\nThe same command resumes a stopped run. Exit status: 0 done; 128 plus the number"
          + " of a signal that stopped it; 1 the machine failed; 2 a mistake in the command; 3 the"
          + " model diverged; 130 ended at once by a second Ctrl-C.";

  private PeerOptions() {}

  static String help(int width) {
    return HelpText.of(
        width, "garrison peer " + String.join(" ", OPERANDS) + " [options]", HEADER, all(), FOOTER);
  }

  static Arguments parse(String... words) {
    return Arguments.parse(all(), OPERANDS, words);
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
    set.one("momentum", "MU", "for sgd and DSgd; default 0");
    set.one("dampening", "D", "with --momentum: share of a gradient that it leaves out; default 0");
    set.flag("nesterov", "for sgd with --momentum: Nesterov's look-ahead");
    set.one("weight_decay", "L", "for sgd, adam and DSgd: is added to --l2_lambda; default 0");
    set.many("betas", "B1 B2", "for adam; default 0.9 0.999");
    set.one("eps", "E", "for adam; default 1e-8");
    set.one(
        "piw",
        "W",
        "for PdmmISVR and AdmmISVR: weight of the dual variables, 0.5, 1 or 2; default: the paper's");
    set.flag(
        "use_gcoef",
        "for these two: scales gradients by K/(K(E + 1) - WE), for E edges and rounds of K steps");
    set.one("seed", "S", "seed of every random choice; default 569");
    set.one(
        "credentials",
        "DIR",
        "folder of the clusters' credentials; default: where garrison deploy puts them."
            + " Nodes on loopback addresses need none");
    set.one("swap-timeout", "SECONDS", "how long a neighbour may take to answer; default 10")
        .alsoCalled("swap_timeout");
    set.flag("overwrite", "start over in OUTPUT_DIR, replacing the existing run");
    WITHOUT_EFFECT.forEach(
        (name, reason) -> {
          if (FLAGS.contains(name)) {
            set.flag(name, "ignored: " + reason);
          } else {
            set.one(name, "X", "ignored: " + reason);
          }
        });
    return set.options();
  }
}
