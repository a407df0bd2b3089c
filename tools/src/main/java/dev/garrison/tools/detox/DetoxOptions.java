package dev.garrison.tools.detox;

import com.google.common.collect.ImmutableSet;
import dev.garrison.core.cli.HelpText;
import dev.garrison.core.cli.OptionSet;
import org.apache.commons.cli.Options;

/** The options of {@code garrison detox}: those of DETOX's program and launcher, and a few more. */
final class DetoxOptions {
  /** Published options that change nothing, there or here. */
  static final ImmutableSet<String> WITHOUT_EFFECT =
      ImmutableSet.of(
          "test-batch-size",
          "no-cuda",
          "log-interval",
          "comm-type",
          "num-aggregate",
          "adversarial",
          "compress-grad");

  private static final String HEADER =
      "Trains with DETOX, DRACO's repetition code or a rule without redundancy, some of"
          + " the workers being adversaries. First prints the equivalent garrison train"
          + " command.\n\nOptions:";
  private static final String FOOTER =
      "\ngarrison evaluate scores the checkpoints. The same command resumes a stopped run."
          + " Exit status: 0 done; 128 plus the number of a signal that stopped it; 1 the machine failed; 2"
          + " a mistake in the command; 3 the model diverged; 130 ended at once by a second"
          + " Ctrl-C.";

  private final OptionSet set = OptionSet.withHelp();

  private DetoxOptions() {}

  static Options all() {
    DetoxOptions all = new DetoxOptions();
    all.cluster();
    all.training();
    all.defence();
    all.adversaries();
    all.files();
    all.withoutEffect();
    return all.set.options();
  }

  static String help(int width) {
    return HelpText.of(width, "garrison detox -n PROCESSES [options]", HEADER, all(), FOOTER);
  }

  private void cluster() {
    set.one(
            "np",
            "PROCESSES",
            "one parameter server and P workers, P + 1 in all; default: as many as --hostfile has"
                + " lines or slots")
        .letter("n");
    set.one("num-workers", "P", "the number of workers, instead of -n");
    set.one(
        "hostfile",
        "FILE",
        "hosts to train on, one per line, this machine first; they are reached by SSH. Default: this"
            + " process");
  }

  private void training() {
    set.one("network", "NET", "LeNet, ResNet18, VGG13, ...; default LeNet");
    set.one("dataset", "NAME", "MNIST, Cifar10, Cifar100 or SVHN; default MNIST");
    set.one("batch-size", "B", "examples in a batch, see --batch-of; default 128");
    set.one(
        BatchOf.OPTION,
        "worker|step",
        "worker: each gets a whole batch, as in DETOX; step: the workers or groups share one;"
            + " default worker");
    set.one("lr", "RATE", "learning rate; default 0.01");
    set.one("momentum", "RHO", "momentum at the server; default 0.5");
    set.one("max-steps", "N", "total number of steps; default 10000");
    set.one("epochs", "N", "maximum number of epochs, if reached before --max-steps; default 100");
    set.one("seed", "S", "seed of every random choice; default 1");
  }

  private void defence() {
    set.one(
        "approach",
        "NAME",
        "baseline: no redundancy; maj_vote or draco: groups vote, then the mean; draco_lite or detox:"
            + " groups vote, then --mode; cyclic: DRACO's cyclic code; default maj_vote");
    set.one(
        "mode",
        "RULE",
        "normal, geometric_median, coord-median, krum, multi-krum, bulyan, sign-sgd or maj_vote;"
            + " default normal, with detox coord-median");
    set.one("group-size", "R", "workers that compute the same batch, an odd number; default 5");
    set.one(
        "bucket-size",
        "K",
        "with detox and a median: number of means that the votes are combined to first; default 0,"
            + " none");
  }

  private void adversaries() {
    set.one("worker-fail", "Q", "number of adversaries; default 2");
    set.one("err-mode", "NAME", "what they send: rev_grad, constant or random; default rev_grad");
    set.one(
        "lis-simulation", "simulate", "\"a little is enough\" instead of --err-mode; default None");
  }

  private void files() {
    set.one("train-dir", "DIR", "the run's folder; default output/models");
    set.one("eval-freq", "N", "steps from one checkpoint and evaluation to the next; default 50");
    set.one(
        "checkpoint-step",
        "K",
        "resume from this checkpoint, which has to be the latest in --train-dir; default 0");
    set.flag("overwrite", "start over in --train-dir, replacing the existing run");
    set.one(
        "data-dir",
        "DIR",
        "folder of the data's files; default: as for garrison train, in $GARRISON_DATA_DIR");
  }

  private void withoutEffect() {
    for (String option : WITHOUT_EFFECT) {
      if (option.equals("no-cuda")) {
        set.flag(option, "ignored: TensorFlow computes on the CPU");
      } else {
        set.one(option, "X", "ignored");
      }
    }
  }
}
