package dev.garrison.tools.detox;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.math.LongMath;
import dev.garrison.core.OutputPlace;
import dev.garrison.core.UserException;
import dev.garrison.core.cli.Arguments;
import dev.garrison.core.cli.Option;
import dev.garrison.runner.cli.CommandSyntax;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.config.RunConfigBuilder;
import dev.garrison.runner.options.Flags;
import dev.garrison.runner.options.HostFlags;
import dev.garrison.tools.translated.NamedData;
import dev.garrison.tools.translated.Spelling;
import java.math.RoundingMode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The options of {@code garrison detox}, and the run of the runner that they stand for. */
final class Translation {

  private static final Spelling<String> ATTACKS =
      new Spelling<>(
          "err-mode",
          ImmutableMap.of("rev_grad", "reverse", "constant", "constant", "random", "random"));
  private static final Spelling<Optional<String>> LIS_ATTACKS =
      new Spelling<>(
          "lis-simulation",
          ImmutableMap.of(
              "simulate", Optional.of("little,z:1,sign:1,over:all"), "None", Optional.empty()));

  private static final Spelling<Boolean> SHARES =
      new Spelling<>("batch-of", ImmutableMap.of("worker", false, "step", true));

  private static final String HEADER =
      "Trains with DETOX, DRACO's repetition code or a rule without redundancy, some of"
          + " the workers being adversaries. First prints the equivalent garrison train"
          + " command.\n\nOptions:";

  private static final String FOOTER =
      "\ngarrison evaluate scores the checkpoints. The same command resumes a stopped run."
          + " Exit status: 0 done; 128 plus the number of a signal that stopped it; 1 the machine failed; 2"
          + " a mistake in the command; 3 the model diverged; 130 ended at once by a second"
          + " Ctrl-C.";

  static final CommandSyntax SYNTAX =
      new CommandSyntax("garrison detox -n PROCESSES [options]", HEADER, FOOTER);
  private static final Option<Integer> NP =
      SYNTAX
          .integer(
              "np",
              "PROCESSES",
              2,
              "one parameter server and P workers, P + 1 in all; default: as many as --hostfile has"
                  + " lines or slots")
          .letter("n");
  private static final Option<Integer> NUM_WORKERS =
      SYNTAX.integer("num-workers", "P", 1, "the number of workers, instead of -n");
  static final Option<String> HOSTFILE =
      SYNTAX.one(
          "hostfile",
          "FILE",
          "hosts to train on, one per line, this machine first; they are reached by SSH. Default: this"
              + " process");
  private static final Option<String> NETWORK =
      SYNTAX
          .parsed("network", "NET", DetoxNames.NETWORKS::read, "LeNet, ResNet18, VGG13, ...")
          .orElse("LeNet");
  private static final Option<NamedData> DATASET =
      SYNTAX
          .parsed("dataset", "NAME", DetoxNames.DATASETS::read, "MNIST, Cifar10, Cifar100 or SVHN")
          .orElse("MNIST");
  private static final Option<Integer> BATCH_SIZE =
      SYNTAX.integer("batch-size", "B", 1, "examples in a batch, see --batch-of").orElse(128);
  private static final Option<Boolean> SHARED_BATCH =
      SYNTAX
          .parsed(
              "batch-of",
              "worker|step",
              SHARES::read,
              "worker: each gets a whole batch, as in DETOX; step: the workers or groups share one")
          .orElse("worker");
  private static final Option<Double> LR =
      SYNTAX.notNegative("lr", "RATE", "learning rate").orElse(0.01);
  private static final Option<Double> MOMENTUM =
      SYNTAX.notNegative("momentum", "RHO", "momentum at the server").orElse(0.5);
  private static final Option<Integer> MAX_STEPS =
      SYNTAX.integer("max-steps", "N", 1, "total number of steps").orElse(10_000);
  private static final Option<Integer> EPOCHS =
      SYNTAX
          .integer("epochs", "N", 1, "maximum number of epochs, if reached before --max-steps")
          .orElse(100);
  private static final Option<Long> SEED =
      SYNTAX.whole("seed", "S", "seed of every random choice").orElse(1);
  private static final Option<Approach> APPROACH =
      SYNTAX
          .parsed(
              "approach",
              "NAME",
              Approach.SPELLING::read,
              "baseline: no redundancy; maj_vote or draco: groups vote, then the mean; draco_lite or detox: groups vote, then --mode; cyclic: DRACO's cyclic code")
          .orElse("maj_vote");
  private static final Option<Mode> MODE =
      SYNTAX.parsed(
          "mode",
          "RULE",
          Mode.SPELLING::read,
          "normal, geometric_median, coord-median, krum, multi-krum, bulyan, sign-sgd or maj_vote;"
              + " default normal, with detox coord-median");
  private static final Option<Integer> GROUP_SIZE =
      SYNTAX
          .integer("group-size", "R", 3, "workers that compute the same batch, an odd number")
          .orElse(5);
  private static final Option<Integer> BUCKET_SIZE =
      SYNTAX
          .integer(
              "bucket-size",
              "K",
              0,
              "with detox and a median: number of means that the votes are combined to first; default 0,"
                  + " none")
          .orElse(0);
  private static final Option<Integer> WORKER_FAIL =
      SYNTAX.integer("worker-fail", "Q", 0, "number of adversaries").orElse(2);
  private static final Option<String> ERR_MODE =
      SYNTAX
          .parsed("err-mode", "NAME", ATTACKS::read, "what they send: rev_grad, constant or random")
          .orElse("rev_grad");
  private static final Option<Optional<String>> LIS =
      SYNTAX
          .parsed(
              "lis-simulation",
              "simulate",
              LIS_ATTACKS::read,
              "\"a little is enough\" instead of --err-mode")
          .orElse("None");
  private static final Option<Path> TRAIN_DIR =
      SYNTAX.path("train-dir", "DIR", "the run's folder").orElse("output/models");
  private static final Option<Integer> EVAL_FREQ =
      SYNTAX
          .integer("eval-freq", "N", 1, "steps from one checkpoint and evaluation to the next")
          .orElse(50);
  static final Option<Integer> CHECKPOINT_STEP =
      SYNTAX
          .integer(
              "checkpoint-step",
              "K",
              0,
              "resume from this checkpoint, which has to be the latest in --train-dir")
          .orElse(0);
  static final Option<Boolean> OVERWRITE =
      SYNTAX.flag("overwrite", "start over in --train-dir, replacing the existing run");
  private static final Option<Path> DATA_DIR =
      SYNTAX.path(
          "data-dir",
          "DIR",
          "folder of the data's files; default: as for garrison train, in $GARRISON_DATA_DIR");

  private static final Option<Boolean> USE_GPU =
      SYNTAX.flag("use-gpu", "compute on a GPU if there is one");
  private static final Option<Boolean> NO_CUDA =
      SYNTAX.flag("no-cuda", "ignored: the CPU computes unless --use-gpu is given");

  /** Published options that change nothing, there or here. */
  private static final ImmutableList<Option<?>> WITHOUT_EFFECT =
      ImmutableList.of(
          SYNTAX.one("test-batch-size", "X", "ignored"),
          NO_CUDA,
          SYNTAX.one("log-interval", "X", "ignored"),
          SYNTAX.one("comm-type", "X", "ignored"),
          SYNTAX.one("num-aggregate", "X", "ignored"),
          SYNTAX.one("adversarial", "X", "ignored"),
          SYNTAX.one("compress-grad", "X", "ignored"));

  private final Arguments arguments;
  private final Optional<Hosts> hosts;
  private final Approach approach;
  private final Mode mode;
  private final boolean sharesBatch;
  private final int buckets;
  private final Crew crew;
  private final int failing;
  private final String errMode;
  private final Optional<String> simulated;

  /**
   * Reads everything that names or counts something.
   *
   * @param hosts whose number says how many workers there are if the options do not
   */
  Translation(Arguments arguments, Optional<Hosts> hosts) {
    this.arguments = arguments;
    this.hosts = hosts;
    this.approach = APPROACH.get(arguments);
    this.mode = MODE.find(arguments).orElse(approach.usual());
    if (mode == Mode.MAJ_VOTE && approach == Approach.BASELINE) {
      throw MODE.refusal(
          "maj_vote", "the baseline has no groups that could vote; give --approach=maj_vote");
    }
    this.sharesBatch = SHARED_BATCH.get(arguments);
    this.buckets = BUCKET_SIZE.get(arguments);
    this.crew = new Crew(workers(), approach.hasGroups() ? groupSize() : 1);
    this.failing = failing();
    this.errMode = ERR_MODE.get(arguments);
    this.simulated = LIS.get(arguments);
  }

  private int groupSize() {
    int size = GROUP_SIZE.get(arguments);
    if (size % 2 == 0) {
      throw GROUP_SIZE.expected("an odd number, so that a vote has no tie", size);
    }
    return size;
  }

  private int workers() {
    if (NP.isGiven(arguments) && NUM_WORKERS.isGiven(arguments)) {
      throw new UserException("-n, --num-workers: give one of the two");
    } else if (NP.isGiven(arguments)) {
      return NP.get(arguments) - 1;
    } else if (NUM_WORKERS.isGiven(arguments)) {
      return NUM_WORKERS.get(arguments);
    }
    return hosts
        .map(Hosts::workers)
        .orElseThrow(() ->
            new UserException(
                "-n: missing; give the number of processes, one parameter server and P workers,"
                    + " like -n 46"));
  }

  private int failing() {
    int number = WORKER_FAIL.get(arguments);
    if (number >= crew.workers()) {
      throw WORKER_FAIL.refusal(
          number,
          "expected fewer than the workers, %d: someone must be honest".formatted(crew.workers()));
    }
    return number;
  }

  /**
   * The run.
   *
   * @throws UserException in the runner's words if it is the runner that refuses something
   */
  RunConfig run() {
    NamedData dataset = DATASET.get(arguments);
    int batchSize = batchSize();
    RunConfigBuilder run =
        RunConfig.builder()
            .experiment(experiment(dataset, batchSize))
            .workers(crew.workers())
            .declaredByzantine(failing)
            .seed(SEED.get(arguments))
            .optimizer("momentum,momentum:" + number(MOMENTUM))
            .learningRate("fixed,initial-rate:" + number(LR));
    defend(run);
    if (failing > 0) {
      attack(run);
    }
    keep(run, steps(dataset, batchSize));
    USE_GPU.refuseBeside(NO_CUDA, arguments);
    if (USE_GPU.isGiven(arguments)) {
      run.option(HostFlags.USE_GPU.name());
    }
    hosts.ifPresent(cluster -> run.option(HostFlags.SERVER.name(), cluster.source()));
    return run.build();
  }

  private int batchSize() {
    int given = BATCH_SIZE.get(arguments);
    return sharesBatch ? crew.batchSize(given) : given;
  }

  private String experiment(NamedData dataset, int batchSize) {
    return "%s,model:%s,batch-size:%d%s"
        .formatted(
            dataset.experiment(),
            NETWORK.get(arguments),
            batchSize,
            DATA_DIR.find(arguments).map(dir -> ",data-dir:(" + dir + ")").orElse(""));
  }

  /** The text of a number that is not negative. */
  private String number(Option<Double> option) {
    // Reading the number checks it
    option.get(arguments);
    return option.text(arguments);
  }

  /** Says which worker computes which batches, and what the server makes of them. */
  private void defend(RunConfigBuilder run) {
    if (approach.hasGroups()) {
      run.option(Flags.ASSIGNMENT.name(), "groups,size:" + crew.groupSize());
      run.preAggregators(
          hasBuckets()
              ? new String[] {"vote", "bucketing,buckets:" + buckets}
              : new String[] {"vote"});
    } else if (approach == Approach.CYCLIC) {
      run.option(Flags.ASSIGNMENT.name(), "cyclic,s:" + Math.max(1, failing));
    }
    run.aggregator(
        switch (approach) {
          case BASELINE -> mode.rule();
          case MAJ_VOTE -> Mode.NORMAL.rule();
          case DETOX -> mode == Mode.MULTI_KRUM ? "in-parts,rule:" + mode.rule() : mode.rule();
          case CYCLIC -> "decode";
        });
  }

  /** Whether votes are combined to means before the rule; other rules work on all votes. */
  private boolean hasBuckets() {
    return buckets > 0
        && approach == Approach.DETOX
        && (mode == Mode.COORD_MEDIAN || mode == Mode.GEOMETRIC_MEDIAN);
  }

  /** Adversaries, other ones at every step. */
  private void attack(RunConfigBuilder run) {
    run.attack(simulated.orElse(errMode), failing).option(Flags.BYZANTINE_PLACEMENT.name(), "anew");
  }

  /** All steps, of which a worker makes as many per epoch as it has batches in the whole data. */
  private long steps(NamedData dataset, int batchSize) {
    long epoch = LongMath.divide(dataset.examples(), batchSize, RoundingMode.CEILING);
    return Math.min(MAX_STEPS.get(arguments), epoch * EPOCHS.get(arguments));
  }

  /** Files and evaluations. All checkpoints stay, since an evaluator may come late. */
  private void keep(RunConfigBuilder run, long steps) {
    if (TRAIN_DIR.text(arguments).equals(Option.NO_PATH)) {
      throw TRAIN_DIR.expected("a folder", "-");
    }
    Path dir = TRAIN_DIR.get(arguments);
    OutputPlace.checkFolder(TRAIN_DIR.name(), dir);
    int every = EVAL_FREQ.get(arguments);
    run.option(Flags.UNTIL_STEP.name(), Long.toString(steps))
        .evaluateEvery(every)
        .option(Flags.CHECKPOINT_DELTA.name(), Integer.toString(every))
        .option(Flags.CHECKPOINT_PERIOD.name(), "-1")
        .option(HostFlags.CHECKPOINT_KEEP.name(), Long.toString(steps / every + 2))
        .runDir(dir);
    if (OVERWRITE.isGiven(arguments)) {
      run.overwrite();
    }
  }

  /** The options that were given and change nothing, with their dashes. */
  ImmutableList<String> ignored() {
    List<Option<?>> ignored = new ArrayList<>();
    for (String name : arguments.given()) {
      WITHOUT_EFFECT.stream().filter(option -> option.name().equals(name)).forEach(ignored::add);
    }
    if (!approach.hasGroups() && GROUP_SIZE.isGiven(arguments)) {
      ignored.add(GROUP_SIZE);
    }
    boolean votes = approach == Approach.MAJ_VOTE && mode == Mode.MAJ_VOTE;
    if (!approach.takesMode() && mode != Mode.NORMAL && !votes) {
      ignored.add(MODE);
    }
    if (buckets > 0 && !hasBuckets()) {
      ignored.add(BUCKET_SIZE);
    }
    if (ERR_MODE.isGiven(arguments) && (simulated.isPresent() || failing == 0)) {
      ignored.add(ERR_MODE);
    }
    if (simulated.isPresent() && failing == 0) {
      ignored.add(LIS);
    }
    return ignored.stream().map(Option::toString).collect(ImmutableList.toImmutableList());
  }
}
