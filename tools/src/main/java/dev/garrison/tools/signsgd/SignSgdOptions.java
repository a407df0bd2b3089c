package dev.garrison.tools.signsgd;

import dev.garrison.core.cli.HelpText;
import dev.garrison.core.cli.OptionSet;
import org.apache.commons.cli.Options;

/** The options of {@code bin/signsgd}: those of the study's program, and a few more. */
final class SignSgdOptions {
  private static final String HEADER =
      "Trains with distributed SGD, signSGD or Signum on NPROCS workers, some of them adversaries."
          + " DATASET: linreg, logreg, mnist or imagenet.\n\nOptions:";
  private static final String FOOTER =
      "\nOptions may also begin with one hyphen, like -net. linreg goes with linregnet,"
          + " logreg with logregnet, mnist with torchnet and mnistnet, imagenet with resnet18"
          + " and resnet50. garrison plot draws what is saved. Exit status: 0 done; 128 plus the"
          + " number of a signal that stopped it; 1 the machine failed; 2 a mistake in the command; 3"
          + " the model diverged; 130 ended at once by a second Ctrl-C.";

  private SignSgdOptions() {}

  static Options all() {
    OptionSet all = OptionSet.withHelp();
    all.one("blind-inv", "N", "workers that send the opposite of their gradient; default 0")
        .letter("i");
    all.one(
            "byzantine",
            "N",
            "workers that collude, knowing what all others send; default 0; with --blind-inv fewer than"
                + " NPROCS")
        .letter("b");
    all.one("seed", "S", "seed of everything; default 42").letter("s");
    all.one(
            "net",
            "NET",
            "linregnet, logregnet, torchnet, mnistnet, resnet18 or resnet50;" + " default mnistnet")
        .letter("n");
    all.one("optimizer", "NAME", "distsgd, signsgd or signum; default signum").letter("o");
    all.one("epochs", "N", "training epochs; default 10").letter("e");
    all.one(
        "lr",
        "RATE",
        "learning rate; distsgd's is multiplied by the sum of what the"
            + " workers send, not by their mean; default 0.001");
    all.one(
        "lr-decay-step", "N", "epochs from one change of the rate to the next;" + " default 30");
    all.one("lr-decay-rate", "FACTOR", "what the rate is multiplied by then; default 0.1");
    all.one(
        "momentum", "BETA", "in [0, 1), for distsgd and signum, not used by signsgd; default 0");
    all.one("weight-decay", "LAMBDA", "for signsgd and signum, not used by distsgd; default 0");
    all.one("loss", "BOOL", "True to save training and test loss of each epoch; default" + " True");
    all.one(
        "acc", "BOOL", "True to save training and test accuracy of each epoch; default" + " True");
    all.one("save-step", "N", "epochs from one writing of the files to the next;" + " default 10");
    all.one(
            "verbose",
            "0|1|2",
            "0: progress; 1: and the means over the workers; 2: all metrics"
                + " of all workers, which are saved too; default 1")
        .letter("v");
    all.one("results", "DIR", "folder of the runs' folders; default runs/signsgd");
    all.one("model", "SPEC", "a model of Garrison's instead of --net, like cnn,conv1:8");
    all.one(
        "data-dir",
        "DIR",
        "folder of mnist's or imagenet's files; default: as for garrison train, in"
            + " $GARRISON_DATA_DIR");
    all.one(
        "checkpoint-period",
        "SECONDS",
        "from one checkpoint to the next; a run that was stopped or killed resumes from the last;"
            + " default 120");
    all.flag("keep", "reuse an existing run and print its result");
    all.flag("overwrite", "replace an existing run, finished or not");
    return all.options();
  }

  static String help(int width) {
    return HelpText.of(width, "garrison signsgd NPROCS DATASET [options]", HEADER, all(), FOOTER);
  }
}
