package dev.garrison.tools.signsgd;

import com.google.common.collect.ImmutableList;
import dev.garrison.core.UserException;
import dev.garrison.core.cli.Arguments;
import dev.garrison.core.cli.Option;
import dev.garrison.runner.cli.CommandSyntax;
import dev.garrison.runner.config.CommandInputs;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The request of one {@code bin/signsgd} command line.
 *
 * @param study the settings that affect the results
 * @param loss whether losses are saved
 * @param acc whether accuracies are saved
 * @param saveStep number of epochs between writes to the files
 * @param verbose 0, 1 or 2
 * @param dataDir folder of the data's files; empty for the default
 * @param results folder of the runs' folders
 * @param checkpointPeriod seconds between checkpoints
 * @param keep whether to accept an existing run instead of making it again
 * @param overwrite whether to replace an existing run
 * @param gpu whether a GPU computes, if there is one
 * @param unused warnings about options that have no effect
 */
record SignSgdRequest(
    Study study,
    boolean loss,
    boolean acc,
    int saveStep,
    int verbose,
    Optional<Path> dataDir,
    Path results,
    double checkpointPeriod,
    boolean keep,
    boolean overwrite,
    boolean gpu,
    ImmutableList<String> unused) {
  private static final String USAGE =
      "give the number of workers and a data set, like bin/signsgd 10 logreg -net logregnet";

  private static final String HEADER =
      "Trains with distributed SGD, signSGD or Signum on NPROCS workers, some of them adversaries."
          + " DATASET: linreg, logreg, mnist or imagenet.\n\nOptions:";

  private static final String FOOTER =
      "\nOptions may also begin with one hyphen, like -net. linreg goes with linregnet,"
          + " logreg with logregnet, mnist with torchnet and mnistnet, imagenet with resnet18"
          + " and resnet50. garrison plot draws what is saved. Exit status: 0 done; 128 plus the"
          + " number of a signal that stopped it; 1 the machine failed; 2 a mistake in the command; 3"
          + " the model diverged; 130 ended at once by a second Ctrl-C.";

  static final CommandSyntax SYNTAX =
      new CommandSyntax(
          "garrison signsgd NPROCS DATASET [options]", HEADER, FOOTER, "NPROCS", "DATASET");
  private static final Option<Integer> BLIND_INV =
      SYNTAX
          .integer("blind-inv", "N", 0, "workers that send the opposite of their gradient")
          .letter("i")
          .orElse(0);
  private static final Option<Integer> BYZANTINE =
      SYNTAX
          .integer(
              "byzantine",
              "N",
              0,
              "workers that collude, knowing what all others send; default 0; with --blind-inv fewer than"
                  + " NPROCS")
          .letter("b")
          .orElse(0);
  private static final Option<Long> SEED =
      SYNTAX.whole("seed", "S", "seed of everything").letter("s").orElse(42);
  private static final Option<Method> OPTIMIZER =
      SYNTAX
          .with(StudyArguments.NET)
          .parsed(
              "optimizer",
              "NAME",
              name -> Method.parse("--optimizer", name),
              "distsgd, signsgd or signum")
          .letter("o")
          .orElse("signum");
  private static final Option<Integer> EPOCHS =
      SYNTAX.integer("epochs", "N", 1, "training epochs").letter("e").orElse(10);
  private static final Option<Double> LR =
      SYNTAX
          .notNegative(
              "lr",
              "RATE",
              "learning rate; distsgd's is multiplied by the sum of what the workers send, not by their mean")
          .orElse(0.001);
  private static final Option<Integer> LR_DECAY_STEP =
      SYNTAX
          .integer("lr-decay-step", "N", 1, "epochs from one change of the rate to the next")
          .orElse(30);
  private static final Option<Double> LR_DECAY_RATE =
      SYNTAX
          .notNegative("lr-decay-rate", "FACTOR", "what the rate is multiplied by then")
          .orElse(0.1);
  private static final Option<Double> MOMENTUM =
      SYNTAX
          .fraction("momentum", "BETA", "in [0, 1), for distsgd and signum, not used by signsgd")
          .orElse(0);
  private static final Option<Double> WEIGHT_DECAY =
      SYNTAX
          .notNegative("weight-decay", "LAMBDA", "for signsgd and signum, not used by distsgd")
          .orElse(0);
  private static final Option<Boolean> LOSS =
      SYNTAX
          .one(
              "loss",
              "BOOL",
              StudyArguments::bool,
              "True to save training and test loss of each epoch")
          .orElse("True");
  private static final Option<Boolean> ACC =
      SYNTAX
          .one(
              "acc",
              "BOOL",
              StudyArguments::bool,
              "True to save training and test accuracy of each epoch")
          .orElse("True");
  private static final Option<Integer> SAVE_STEP =
      SYNTAX
          .integer("save-step", "N", 1, "epochs from one writing of the files to the next")
          .orElse(10);
  private static final Option<Integer> VERBOSE =
      SYNTAX
          .integer(
              "verbose",
              "0|1|2",
              0,
              "0: progress; 1: and the means over the workers; 2: all metrics of all workers, which are saved too")
          .letter("v")
          .orElse(1);
  private static final Option<Path> DATA_DIR =
      SYNTAX
          .with(StudyArguments.RESULTS, StudyArguments.MODEL)
          .path(
              "data-dir",
              "DIR",
              "folder of mnist's or imagenet's files; default: as for garrison train, in"
                  + " $GARRISON_DATA_DIR");
  private static final Option<Double> CHECKPOINT_PERIOD =
      SYNTAX
          .notNegative(
              "checkpoint-period",
              "SECONDS",
              "from one checkpoint to the next; a run that was stopped or killed resumes from the last")
          .orElse(120);
  private static final Option<Boolean> KEEP =
      SYNTAX.flag("keep", "reuse an existing run and print its result");
  private static final Option<Boolean> OVERWRITE =
      SYNTAX.flag("overwrite", "replace an existing run, finished or not");
  private static final Option<Boolean> USE_GPU =
      SYNTAX.flag("use-gpu", "compute on a GPU if there is one");

  /** The absolute path of the data's files; empty if the data are generated. */
  Optional<Path> data() {
    return study.data().place(dataDir);
  }

  /** The run's folder. */
  Path folder() {
    return results.resolve(study.folder());
  }

  /** Refuses to overwrite a run whose folder holds the data. */
  void checkDataStay() {
    if (overwrite && dataDir.isPresent()) {
      new CommandInputs()
          .add(dataDir.get())
          .checkFolder(StudyArguments.RESULTS.name(), results, folder()::equals);
    }
  }

  /**
   * Reads a command line.
   *
   * @throws UserException naming the option, its value and what was expected
   */
  static SignSgdRequest of(Arguments arguments) {
    KEEP.refuseBeside(OVERWRITE, arguments);
    int nprocs = StudyArguments.nprocs(arguments.operand(0, "NPROCS", USAGE));
    DataName data = DataName.parse(arguments.operand(1, "DATASET", USAGE));
    Method optimizer = OPTIMIZER.get(arguments);
    int blind = BLIND_INV.get(arguments);
    int byzantine = BYZANTINE.get(arguments);
    checkAdversaries(nprocs, blind, byzantine);
    String net = StudyArguments.net(arguments, data);

    double momentum = MOMENTUM.get(arguments);
    double weightDecay = WEIGHT_DECAY.get(arguments);
    Study study =
        new Study(
            nprocs,
            data,
            net,
            optimizer,
            blind,
            byzantine,
            LR.get(arguments),
            LR_DECAY_STEP.get(arguments),
            LR_DECAY_RATE.get(arguments),
            optimizer.hasMomentum() ? momentum : 0,
            optimizer.hasWeightDecay() ? weightDecay : 0,
            EPOCHS.get(arguments),
            SEED.get(arguments));
    return new SignSgdRequest(
        study,
        LOSS.get(arguments),
        ACC.get(arguments) && data.hasAccuracy(),
        SAVE_STEP.get(arguments),
        verbose(arguments),
        dataDir(arguments, data),
        StudyArguments.RESULTS.get(arguments),
        CHECKPOINT_PERIOD.get(arguments),
        KEEP.isGiven(arguments),
        OVERWRITE.isGiven(arguments),
        USE_GPU.isGiven(arguments),
        unused(arguments, study));
  }

  /**
   * Warnings about options without effect. They are not errors, since the study's program also
   * accepts and ignores them.
   */
  private static ImmutableList<String> unused(Arguments arguments, Study study) {
    ImmutableList.Builder<String> unused = ImmutableList.builder();
    if (MOMENTUM.get(arguments) > 0 && !study.optimizer().hasMomentum()) {
      unused.add("--momentum: not used, signsgd has none; signum is signsgd with one");
    }
    if (WEIGHT_DECAY.get(arguments) > 0 && !study.optimizer().hasWeightDecay()) {
      unused.add("--weight-decay: not used, distsgd has none");
    }
    if (ACC.isGiven(arguments) && ACC.get(arguments) && !study.data().hasAccuracy()) {
      unused.add("--acc: not used, " + study.data().label() + " is a regression without accuracy");
    }
    boolean saves = LOSS.get(arguments) || ACC.get(arguments) && study.data().hasAccuracy();
    if (SAVE_STEP.isGiven(arguments) && !saves) {
      unused.add("--save-step: not used, neither losses nor accuracies are saved");
    }
    return unused.build();
  }

  private static Optional<Path> dataDir(Arguments arguments, DataName data) {
    if (DATA_DIR.isGiven(arguments) && data.isDrawn()) {
      throw DATA_DIR.refusal(data.label() + " has no files, it is drawn");
    }
    return DATA_DIR.find(arguments);
  }

  private static void checkAdversaries(int nprocs, int blind, int byzantine) {
    if (blind >= nprocs) {
      throw BLIND_INV.refusal(
          "expected fewer than NPROCS %d (someone must be honest), got %d"
              .formatted(nprocs, blind));
    }
    if (byzantine >= nprocs - blind) {
      throw BYZANTINE.refusal(
          "expected fewer than NPROCS %d less %d --blind-inv (someone must be honest),"
                  .formatted(nprocs, blind)
              + " got "
              + byzantine);
    }
  }

  private static int verbose(Arguments arguments) {
    int verbose = VERBOSE.get(arguments);
    if (verbose > 2) {
      throw VERBOSE.refusal("expected 0, 1 or 2, got \"" + verbose + "\"");
    }
    return verbose;
  }
}
