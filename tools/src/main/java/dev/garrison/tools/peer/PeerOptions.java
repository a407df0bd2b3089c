package dev.garrison.tools.peer;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import dev.garrison.core.OptionValues;
import dev.garrison.core.UserException;
import dev.garrison.core.cli.Option;
import dev.garrison.core.cli.Parsers;
import dev.garrison.runner.cli.CommandSyntax;
import dev.garrison.tools.translated.NamedData;
import dev.garrison.tools.translated.Spelling;
import java.util.List;

/** The command line of {@code bin/peer}: ECL-ISVR's, and a few more options. */
final class PeerOptions {
  /** Words that stand for themselves, in their order. */
  static final ImmutableList<String> OPERANDS =
      ImmutableList.of("DATASET_DIR", "OUTPUT_DIR", "OPTIMIZER", "NODE", "NODE_LIST", "HOSTS");

  /** Published options that change nothing here, with what holds instead. */
  static final ImmutableMap<String, String> WITHOUT_EFFECT =
      ImmutableMap.<String, String>builder()
          .put("cpu", "it is the default")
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

  private static final Spelling<NamedData> DATA =
      new Spelling<>(
          "dataset_name",
          ImmutableMap.of(
              "cifar10", new NamedData("cifar10,augment:none", 50_000),
              "fashion", new NamedData("fashion-mnist", 60_000)));

  private static final Spelling<String> MODELS =
      new Spelling<>(
          "model_name", ImmutableMap.of("logistics", "logistic", "resnet32", "ecl-resnet32"));

  private static final Spelling<Boolean> SCHEDULERS =
      new Spelling<>("scheduler", ImmutableMap.of("None", false, "StepLR", true));

  static final CommandSyntax SYNTAX =
      new CommandSyntax(
          "garrison peer " + String.join(" ", OPERANDS) + " [options]",
          HEADER,
          FOOTER,
          OPERANDS.toArray(String[]::new));
  static final Option<Integer> EPOCHS =
      SYNTAX
          .integer("epochs", "N", 1, "how often a node goes through --train_data_length examples")
          .orElse(1000);
  static final Option<Integer> BATCH_SIZE =
      SYNTAX.integer("batch_size", "B", 1, "examples of a local step").orElse(64);
  static final Option<Double> LR = SYNTAX.notNegative("lr", "RATE", "learning rate").orElse(0.002);
  static final Option<String> MODEL_NAME =
      SYNTAX.parsed("model_name", "NAME", MODELS::read, "logistics or resnet32").orElse("resnet32");
  static final Option<NamedData> DATASET_NAME =
      SYNTAX.parsed("dataset_name", "NAME", DATA::read, "cifar10 or fashion").orElse("cifar10");
  static final Option<Double> L2_LAMBDA =
      SYNTAX.notNegative("l2_lambda", "L", "weight decay").orElse(0.001);
  static final Option<Integer> TRAIN_DATA_LENGTH =
      SYNTAX.integer("train_data_length", "N", 1, "examples of an epoch").orElse(12_800);
  static final Option<Boolean> SCHEDULER =
      SYNTAX.parsed("scheduler", "NAME", SCHEDULERS::read, "None or StepLR").orElse("None");
  static final Option<Integer> STEP_SIZE =
      SYNTAX
          .integer("step_size", "EPOCHS", 1, "with StepLR: epochs from one factor to the next")
          .orElse(5);
  static final Option<String> GAMMA =
      SYNTAX.one("gamma", "G", "with StepLR: the factor").orElse(0.9);
  static final Option<Double> MOMENTUM =
      SYNTAX.fraction("momentum", "MU", "for sgd and DSgd").orElse(0);
  static final Option<Double> DAMPENING =
      SYNTAX
          .fraction("dampening", "D", "with --momentum: share of a gradient that it leaves out")
          .orElse(0);
  static final Option<Boolean> NESTEROV =
      SYNTAX.flag("nesterov", "for sgd with --momentum: Nesterov's look-ahead");
  static final Option<Double> WEIGHT_DECAY =
      SYNTAX
          .notNegative("weight_decay", "L", "for sgd, adam and DSgd: is added to --l2_lambda")
          .orElse(0);
  static final Option<List<Double>> BETAS =
      SYNTAX.many("betas", "B1 B2", PeerOptions::betas, "for adam; default 0.9 0.999");
  static final Option<Double> EPS =
      SYNTAX
          .one("eps", "E", Parsers.real(eps -> eps > 0, "a number > 0"), "for adam")
          .orElse("1e-8");
  static final Option<Double> PIW =
      SYNTAX
          .one(
              "piw",
              "W",
              Parsers.real(piw -> piw == 0.5 || piw == 1 || piw == 2, "0.5, 1 or 2"),
              "for PdmmISVR and AdmmISVR: weight of the dual variables, 0.5, 1 or 2; default: the paper's")
          .orElse(1);
  static final Option<Boolean> USE_GCOEF =
      SYNTAX.flag(
          "use_gcoef",
          "for these two: scales gradients by K/(K(E + 1) - WE), for E edges and rounds of K steps");
  static final Option<Long> SEED =
      SYNTAX.whole("seed", "S", "seed of every random choice").orElse(569);
  static final Option<String> CREDENTIALS =
      SYNTAX.one(
          "credentials",
          "DIR",
          "folder of the clusters' credentials; default: where garrison deploy puts them."
              + " Nodes on loopback addresses need none");
  static final Option<String> SWAP_TIMEOUT =
      SYNTAX
          .one("swap-timeout", "SECONDS", "how long a neighbour may take to answer; default 10")
          .alsoCalled("swap_timeout");
  static final Option<Boolean> OVERWRITE =
      SYNTAX.flag("overwrite", "start over in OUTPUT_DIR, replacing the existing run");
  static final Option<Boolean> USE_GPU = SYNTAX.flag("use-gpu", "compute on a GPU if there is one");

  /** bin/peer acts on it, since CUDA reads its choice from the environment. */
  static final Option<Integer> CUDA_DEVICE_NO =
      SYNTAX
          .integer("cuda_device_no", "N", 0, "with --use-gpu: the card's number, from 0")
          .orElse(0);

  static {
    WITHOUT_EFFECT.forEach((name, reason) -> {
      if (FLAGS.contains(name)) {
        SYNTAX.flag(name, "ignored: " + reason);
      } else {
        SYNTAX.one(name, "X", "ignored: " + reason);
      }
    });
  }

  private PeerOptions() {}

  private static List<Double> betas(OptionValues given, String name) {
    List<String> words = given.has(name) ? given.all(name) : List.of("0.9", "0.999");
    if (words.size() != 2) {
      throw UserException.expected(name, "two numbers", String.join(" ", words));
    }
    return words.stream().map(word -> Parsers.fraction(given.with(name, word), name)).toList();
  }
}
