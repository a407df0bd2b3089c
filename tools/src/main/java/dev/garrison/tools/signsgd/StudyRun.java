package dev.garrison.tools.signsgd;

import com.google.common.io.MoreFiles;
import dev.garrison.compare.folders.EarlierResults;
import dev.garrison.core.OutputPlace;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.UserException;
import dev.garrison.core.files.Durable;
import dev.garrison.core.files.UncheckedIo;
import dev.garrison.experiments.DataFingerprint;
import dev.garrison.experiments.Experiment;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.config.RunConfigBuilder;
import dev.garrison.runner.options.Flags;
import dev.garrison.runner.options.HostFlags;
import dev.garrison.runner.process.FolderLock;
import dev.garrison.runner.provenance.RunDevice;
import dev.garrison.runner.state.CheckpointStore;
import dev.garrison.runner.stored.SavedRun;
import dev.garrison.runner.trainers.StopSignal;
import dev.garrison.runner.trainers.parts.RunRules;
import dev.garrison.runner.training.Training;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/** Makes one run of the study with the runner's training. One thread. */
final class StudyRun {
  private static final Logger LOG = LogManager.getLogger();

  private final SignSgdRequest request;
  private final PluginRegistry registry;
  private final StopSignal stop;

  StudyRun(SignSgdRequest request, PluginRegistry registry, StopSignal stop) {
    this.request = request;
    this.registry = registry;
    this.stop = stop;
  }

  /**
   * Trains, and leaves the run's files in its folder.
   *
   * @return the result, one line
   * @throws UserException if the run exists already, another process is making it, or its options
   *     are wrong
   */
  String run() {
    request.unused().forEach(LOG::warn);
    return kept().orElseGet(this::makeAlone);
  }

  /** Returns whether the run's folder has the result of all epochs. */
  boolean isFinished() {
    return StudyFile.read(request.folder()).filter(StudyFile::isFinished).isPresent();
  }

  private String makeAlone() {
    OutputPlace.checkFolder("results", request.results());
    try (FolderLock lock = lock(request.folder())) {
      // Another process may have completed it in the meantime
      return kept().orElseGet(this::make);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Keeps other processes from making the same run, without waiting. The lock is held from before
   * the check for an existing run until the result is in the folder, longer than the training's own
   * lock. Its file is in {@code .locks}, beside the run's folder, and stays there.
   *
   * @param folder the run's folder, which need not exist
   * @throws UserException if another process holds the lock
   */
  static FolderLock lock(Path folder) throws IOException {
    Path place = folder.resolveSibling(".locks").resolve(folder.getFileName());
    return FolderLock.tryLock(Durable.createFolders(place))
        .orElseThrow(() ->
            new UserException(
                folder
                    + ": this run is being made by another process; wait for it, or give"
                    + " --results another folder"));
  }

  /** The existing result, if {@code --keep} accepts it. */
  private Optional<String> kept() {
    if (!request.keep()) {
      return Optional.empty();
    }
    Optional<StudyFile> there = StudyFile.read(request.folder());
    there.ifPresent(this::refuseAnother);
    if (there.isEmpty() || !there.get().isFinished()) {
      return Optional.empty();
    }
    SavedRun.findIntact(request.folder())
        .map(SavedRun::build)
        .filter(build -> !build.equals(EarlierResults.thisBuild()))
        .ifPresent(build -> LOG.info("keeping the result that Garrison {} made", build));
    return Optional.of(line(request.study().epochs(), there.get().result()));
  }

  private String make() {
    Path folder = request.folder();
    Optional<StudyFile> before = StudyFile.read(folder);
    refuse(before);
    EpochRecorder recorder = new EpochRecorder(request);
    try (Training training =
            inWordsOfTheStudy(() -> Training.observed(registry, config(), stop, recorder));
        recorder) {
      if (request.overwrite() && before.isPresent()) {
        clear(folder);
      }
      RunDevice.announce(config());
      warn();
      mark(Optional.empty());
      inWordsOfTheStudy(training::run);
    }
    boolean finished = recorder.epoch() == request.study().epochs();
    mark(finished ? recorder.latest() : Optional.empty());
    if (finished) {
      removeCheckpoints();
    } else {
      LOG.info(
          "stopped after epoch {} of {}: the same command resumes from there",
          recorder.epoch(),
          request.study().epochs());
    }
    return line(recorder.epoch(), recorder.latest());
  }

  /**
   * Renames the runner's options in an error to this program's. The runner can refuse only these.
   */
  private static <T> T inWordsOfTheStudy(Supplier<T> work) {
    try {
      return work.get();
    } catch (UserException e) {
      throw switch (e.option().orElse("")) {
        case "experiment" ->
            inWords(e.renamed("DATASET"), "name the folder of its files with --data-dir PATH");
        case "checkpoint-dir" ->
            inWords(e.renamed("--results"), "name another folder, or begin anew with --overwrite");
        default -> e;
      };
    }
  }

  private static UserException inWords(UserException e, String remedy) {
    return e.remedy().isPresent() ? e.withRemedy(remedy) : e;
  }

  private void refuse(Optional<StudyFile> before) {
    Path folder = request.folder();
    if (before.isEmpty() && Files.exists(folder)) {
      throw new UserException(
          "%s: is there and not of bin/signsgd; move it away, or give --results another folder"
              .formatted(folder));
    }
    before.ifPresent(this::refuseAnother);
    if (before.isPresent() && before.get().isFinished() && !request.overwrite()) {
      throw new UserException(
          "%s: this run is there already; bin/plot draws it, --keep is content with it, --overwrite replaces it"
              .formatted(folder));
    }
  }

  /**
   * Refuses a folder with another run: models that differ only in punctuation share a folder, and
   * so do runs on different data.
   */
  private void refuseAnother(StudyFile there) {
    if (!there.study().equals(request.study())) {
      throw new UserException(
          "%s: holds another run, with the model %s; this one has %s; give --results another folder"
              .formatted(request.folder(), there.study().net(), request.study().net()));
    }
    if (!there.data().equals(request.data()) && !request.overwrite() && !hasSameExamples()) {
      throw new UserException(
          "%s: holds a run on the data in %s; this one is on that in %s; --overwrite replaces it, --results DIR keeps both"
              .formatted(request.folder(), text(there.data()), text(request.data())));
    }
  }

  /** Whether the stored run's fingerprint shows that its data have only moved. */
  private boolean hasSameExamples() {
    Optional<DataFingerprint> stored =
        SavedRun.findIntact(request.folder())
            .filter(SavedRun::hasIdentity)
            .flatMap(run -> run.identity().data());
    if (stored.isEmpty()) {
      return false;
    }
    RunConfig config = config();
    Supplier<Experiment> reading =
        () -> Experiment.create(registry, config.experiment(), config.numerics().seed());
    return inWordsOfTheStudy(
            () -> RunRules.inOption(Flags.EXPERIMENT.name(), reading).fingerprint())
        .equals(stored.get());
  }

  private static String text(Optional<Path> data) {
    return data.map(Path::toString).orElse("no known folder");
  }

  private RunConfig config() {
    RunConfigBuilder run =
        request
            .study()
            .toRun(request.dataDir())
            .runDir(request.folder())
            .checkpointEvery(request.checkpointPeriod())
            .option(Flags.SUMMARY_PERIOD.name(), "-1")
            .evaluateEveryEpochs(1);
    if (request.gpu()) {
      run.option(HostFlags.USE_GPU.name());
    }
    return (request.overwrite() ? run.overwrite() : run).build().withEpochsInAll();
  }

  private void mark(Optional<Scores> result) {
    new StudyFile(request.study(), request.data(), result).write(request.folder());
  }

  /** Deletes an earlier run's files, except for the lock file that keeps other processes out. */
  private static void clear(Path folder) {
    for (Path entry : UncheckedIo.get(() -> MoreFiles.listFiles(folder))) {
      if (!entry.endsWith(FolderLock.FILE)) {
        UncheckedIo.run(() -> Durable.discard(entry));
      }
    }
  }

  /**
   * Deletes the checkpoints of a completed run. They contain every worker's momentum, so those of a
   * large grid of runs would fill the disk.
   */
  private void removeCheckpoints() {
    UncheckedIo.run(() -> new CheckpointStore(request.folder(), 1, 1).clear());
  }

  private void warn() {
    Study study = request.study();
    if (2 * (study.blind() + study.byzantine()) >= study.nprocs()) {
      LOG.warn(
          "{} of {} workers are adversaries: a majority vote can stand fewer than half",
          study.blind() + study.byzantine(),
          study.nprocs());
    }
  }

  private String line(long epoch, Optional<Scores> scores) {
    StringBuilder line = new StringBuilder("result: epoch=" + epoch);
    scores.ifPresent(mean -> {
      add(line, "training-loss", mean.trainingLoss());
      add(line, "training-acc", mean.trainingAcc());
      add(line, "test-loss", mean.testLoss());
      add(line, "test-acc", mean.testAcc());
    });
    return line.append(" dir=").append(request.folder()).toString();
  }

  private static void add(StringBuilder line, String name, double value) {
    if (!Double.isNaN(value)) {
      line.append(String.format(Locale.ROOT, " %s=%.4f", name, value));
    }
  }
}
