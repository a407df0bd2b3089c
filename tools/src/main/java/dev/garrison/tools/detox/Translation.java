package dev.garrison.tools.detox;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Sets;
import com.google.common.math.LongMath;
import dev.garrison.core.OutputPlace;
import dev.garrison.core.UserException;
import dev.garrison.core.cli.Arguments;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.config.RunConfigBuilder;
import dev.garrison.runner.options.Flags;
import dev.garrison.runner.options.HostFlags;
import dev.garrison.tools.translated.Spelling;
import java.math.RoundingMode;
import java.nio.file.Path;
import java.util.Optional;

/** Turns the options of one command line into a run of the runner. */
final class Translation {
  private static final String GROUP_SIZE = "group-size";
  private static final String BUCKETS = "bucket-size";
  private static final String ERR_MODE = "err-mode";
  private static final String LIS = "lis-simulation";
  private static final String TRAIN_DIR = "train-dir";

  private static final Spelling<String> ATTACKS =
      new Spelling<>(
          ERR_MODE,
          ImmutableMap.of("rev_grad", "reverse", "constant", "constant", "random", "random"));
  private static final Spelling<Optional<String>> LIS_ATTACKS =
      new Spelling<>(
          LIS,
          ImmutableMap.of(
              "simulate", Optional.of("little,z:1,sign:1,over:all"), "None", Optional.empty()));

  private final Arguments arguments;
  private final Optional<Hosts> hosts;
  private final Approach approach;
  private final Mode mode;
  private final BatchOf batchOf;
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
    this.approach = Approach.parse(arguments.text("approach").orElse("maj_vote"));
    this.mode = arguments.text("mode").map(Mode::parse).orElse(approach.usual());
    if (mode == Mode.MAJ_VOTE && approach == Approach.BASELINE) {
      throw UserException.option(
          "mode",
          "maj_vote",
          "the baseline has no groups that could vote; give --approach=maj_vote");
    }
    this.batchOf = arguments.text(BatchOf.OPTION).map(BatchOf::parse).orElse(BatchOf.WORKER);
    this.buckets = arguments.integer(BUCKETS, 0, 0);
    this.crew = new Crew(workers(), approach.hasGroups() ? groupSize() : 1);
    this.failing = failing();
    this.errMode = ATTACKS.read(arguments.text(ERR_MODE).orElse("rev_grad"));
    this.simulated = LIS_ATTACKS.read(arguments.text(LIS).orElse("None"));
  }

  private int groupSize() {
    int size = arguments.integer(GROUP_SIZE, 5, 3);
    if (size % 2 == 0) {
      throw UserException.expected(GROUP_SIZE, "an odd number, so that a vote has no tie", size);
    }
    return size;
  }

  private int workers() {
    if (arguments.has("np") && arguments.has("num-workers")) {
      throw new UserException("-n, --num-workers: give one of the two");
    } else if (arguments.has("np")) {
      return arguments.integer("np", 0, 2) - 1;
    } else if (arguments.has("num-workers")) {
      return arguments.integer("num-workers", 0, 1);
    }
    return hosts
        .map(Hosts::workers)
        .orElseThrow(
            () ->
                new UserException(
                    "-n: missing; give the number of processes, one parameter server and P workers,"
                        + " like -n 46"));
  }

  private int failing() {
    int number = arguments.integer("worker-fail", 2, 0);
    if (number >= crew.workers()) {
      throw UserException.option(
          "worker-fail",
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
    DatasetName dataset = DatasetName.parse(arguments.text("dataset").orElse("MNIST"));
    int batchSize = batchSize();
    RunConfigBuilder run =
        RunConfig.builder()
            .experiment(experiment(dataset, batchSize))
            .workers(crew.workers())
            .declaredByzantine(failing)
            .seed(arguments.whole("seed", 1))
            .optimizer("momentum,momentum:" + number("momentum", "0.5"))
            .learningRate("fixed,initial-rate:" + number("lr", "0.01"));
    defend(run);
    if (failing > 0) {
      attack(run);
    }
    keep(run, steps(dataset, batchSize));
    hosts.ifPresent(cluster -> run.option(HostFlags.SERVER.name(), cluster.source()));
    return run.build();
  }

  private int batchSize() {
    int given = arguments.integer("batch-size", 128, 1);
    return batchOf == BatchOf.WORKER ? given : crew.batchSize(given);
  }

  private String experiment(DatasetName dataset, int batchSize) {
    return "%s,model:%s,batch-size:%d%s"
        .formatted(
            dataset.experiment(),
            NetworkName.parse(arguments.text("network").orElse("LeNet")).model(),
            batchSize,
            arguments.path("data-dir").map(dir -> ",data-dir:(" + dir + ")").orElse(""));
  }

  /** The text of a number that is not negative. */
  private String number(String option, String fallback) {
    if (arguments.real(option, 0) < 0) {
      throw UserException.expected(option, "a number >= 0", arguments.text(option).orElseThrow());
    }
    return arguments.text(option).orElse(fallback);
  }

  private void defend(RunConfigBuilder run) {
    Pipeline pipeline = Pipeline.of(approach, mode, crew.groupSize(), buckets, failing);
    pipeline.assignment().ifPresent(groups -> run.option(Flags.ASSIGNMENT.name(), groups));
    if (!pipeline.preAggregators().isEmpty()) {
      run.preAggregators(pipeline.preAggregators().toArray(String[]::new));
    }
    run.aggregator(pipeline.aggregator());
  }

  /** Adversaries, other ones at every step. */
  private void attack(RunConfigBuilder run) {
    run.attack(simulated.orElse(errMode), failing).option(Flags.BYZANTINE_PLACEMENT.name(), "anew");
  }

  /** All steps, of which a worker makes as many per epoch as it has batches in the whole data. */
  private long steps(DatasetName dataset, int batchSize) {
    long epoch = LongMath.divide(dataset.examples(), batchSize, RoundingMode.CEILING);
    return Math.min(
        arguments.integer("max-steps", 10_000, 1), epoch * arguments.integer("epochs", 100, 1));
  }

  /** Files and evaluations. All checkpoints stay, since an evaluator may come late. */
  private void keep(RunConfigBuilder run, long steps) {
    if (arguments.text(TRAIN_DIR).filter("-"::equals).isPresent()) {
      throw UserException.expected(TRAIN_DIR, "a folder", "-");
    }
    Path dir = arguments.path(TRAIN_DIR).orElse(Path.of("output", "models"));
    OutputPlace.checkFolder(TRAIN_DIR, dir);
    int every = arguments.integer("eval-freq", 50, 1);
    run.option(Flags.UNTIL_STEP.name(), Long.toString(steps))
        .evaluateEvery(every)
        .option(Flags.CHECKPOINT_DELTA.name(), Integer.toString(every))
        .option(Flags.CHECKPOINT_PERIOD.name(), "-1")
        .option(HostFlags.CHECKPOINT_KEEP.name(), Long.toString(steps / every + 2))
        .runDir(dir);
    if (arguments.has("overwrite")) {
      run.overwrite();
    }
  }

  /** The options that were given and change nothing, with their dashes. */
  ImmutableList<String> ignored() {
    ImmutableList.Builder<String> ignored = ImmutableList.builder();
    ignored.addAll(Sets.intersection(arguments.given(), DetoxOptions.WITHOUT_EFFECT));
    if (!approach.hasGroups() && arguments.has(GROUP_SIZE)) {
      ignored.add(GROUP_SIZE);
    }
    boolean votes = approach == Approach.MAJ_VOTE && mode == Mode.MAJ_VOTE;
    if (!approach.takesMode() && mode != Mode.NORMAL && !votes) {
      ignored.add("mode");
    }
    if (buckets > 0 && !Pipeline.takesBuckets(approach, mode)) {
      ignored.add(BUCKETS);
    }
    if (arguments.has(ERR_MODE) && (simulated.isPresent() || failing == 0)) {
      ignored.add(ERR_MODE);
    }
    if (simulated.isPresent() && failing == 0) {
      ignored.add(LIS);
    }
    return ignored.build().stream()
        .map(option -> "--" + option)
        .collect(ImmutableList.toImmutableList());
  }
}
