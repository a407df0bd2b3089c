package dev.garrison.runner.training;

import com.google.common.collect.Streams;
import com.google.gson.JsonObject;
import dev.garrison.core.PluginRegistry;
import dev.garrison.experiments.ModelExport;
import dev.garrison.experiments.ModelWithGradient;
import dev.garrison.experiments.internal.output.OutputEndings;
import dev.garrison.experiments.internal.sites.Federated;
import dev.garrison.experiments.schema.Schema;
import dev.garrison.runner.config.Outputs;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.config.SchemaArgument;
import dev.garrison.runner.diagnostics.Cautions;
import dev.garrison.runner.diagnostics.ItemWarning;
import dev.garrison.runner.diagnostics.RareClassWarning;
import dev.garrison.runner.diagnostics.RowOwners;
import dev.garrison.runner.diagnostics.RunVerdict;
import dev.garrison.runner.diagnostics.SourceReview;
import dev.garrison.runner.internal.KernelFallbacks;
import dev.garrison.runner.internal.PrivacyClaim;
import dev.garrison.runner.internal.ResetWarning;
import dev.garrison.runner.internal.validation.Validations;
import dev.garrison.runner.options.internal.Flags;
import dev.garrison.runner.options.internal.HostFlags;
import dev.garrison.runner.options.internal.RunOption;
import dev.garrison.runner.provenance.Provenance;
import dev.garrison.runner.recommendation.FallingRate;
import dev.garrison.runner.state.Checkpoint;
import dev.garrison.runner.state.CheckpointStore;
import dev.garrison.runner.state.internal.TransposedWeights;
import dev.garrison.runner.trainers.Trainer;
import dev.garrison.runner.trainers.TrainerParts;
import dev.garrison.runner.trainers.internal.ShardConditions;
import dev.garrison.runner.transport.Evaluator;
import dev.garrison.runner.transport.internal.SiteTransport;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;

/**
 * The parts of a run, brought to its first step. Nothing is written before {@link #begin}. One
 * thread.
 */
final class PreparedRun implements AutoCloseable {
  final RunConfig config;
  final Optional<RunObserver> observer;
  final TrainerParts parts;
  final Trainer trainer;
  final RunFolder folder;
  private final Optional<CheckpointStore> store;
  private final Provenance provenance;
  final JsonObject identity;
  final CodeChanges code;
  final long firstStep;
  final boolean restored;
  private final boolean restoredResets;
  final LocalEvaluator here;
  final Evaluator evaluator;
  final AttackTracker attack;
  final FurtherScores further;
  final RunVerdict verdict;
  final ModelSelection selection;
  final Optional<SourceReview> sources;
  final ClassCorrection correction;

  /** Where a run without a folder writes its evaluations and its plugins' notes. */
  Optional<Path> curvesDir = Optional.empty();

  PreparedRun(
      Optional<RunObserver> observer, TrainerParts parts, Trainer trainer, RunFolder folder) {
    RunConfig config = parts.config();
    PluginRegistry registry = parts.registry();
    this.config = config.inStepsBy(trainer.epoch()::stepsFor);
    this.observer = observer;
    this.parts = parts;
    this.trainer = trainer;
    this.folder = folder;

    this.attack = new AttackTracker(parts);
    this.sources = SourceReview.of(parts, trainer);
    this.correction = ClassCorrection.of(parts, trainer);
    this.selection = new ModelSelection(config.options(), Validations.of(parts, trainer));
    this.here = new LocalEvaluator(parts.experiment(), parts.replica(), parts.ensemble());
    this.further = new FurtherScores(parts, trainer, attack.measured(), here);
    this.store = config.outputs().isNew() ? Optional.empty() : store(config.outputs());
    folder.claim();
    Resumption resumption = new Resumption(registry, this.config, trainer);
    boolean saving = config.checkpoint().isEnabled();
    Optional<Checkpoint> latest =
        config.resuming().overwrite() ? Optional.empty() : store.flatMap(resumption::latest);
    if (!config.resuming().overwrite() && (latest.isEmpty() || !saving)) {
      latest.ifPresent(Checkpoint::close);
      folder.refuseResults(saving);
    }
    latest.ifPresent(selection::restore);
    this.restored = latest.isPresent();
    this.restoredResets = restored && !latest.get().under(ResetWarning.PART).isEmpty();
    this.firstStep = latest.map(Checkpoint::step).orElse(0L);
    if (firstStep > 0) {
      parts.checks().markResumed();
    }
    if (onlyDelivers() && !restored) {
      throw HostFlags.DELIVER_TO.refusal(
          "needs a complete run's checkpoint; repeat that run's command with its --checkpoint-dir, and without --overwrite");
    }
    if (!isDone()) {
      config
          .outputs()
          .exportDir()
          .ifPresent(dir -> ModelExport.check(dir, parts.experiment().model()));
    }
    if (config.outputs().predictions().isPresent()
        && ModelWithGradient.lacksOutputs(parts.experiment().model())) {
      throw HostFlags.PREDICTIONS.refusal("this model tells its loss and no outputs; leave it out");
    }
    config
        .outputs()
        .predictions()
        .ifPresent(
            file ->
                OutputEndings.warnUnlessCsv(
                    HostFlags.PREDICTIONS.name(), file, "name a .csv file"));
    ModelFiles.check(config.outputs(), parts.experiment());
    Optional<String> initialWeights =
        restored
            ? RunStart.recorded(latest.get(), config)
            : RunStart.initialize(trainer, parts, correction.shift());
    this.code = CodeChanges.of(parts, restored);
    this.provenance =
        new Provenance(registry, parts.experiment().fingerprint())
            .startingFrom(initialWeights)
            .withSchema(parts.experiment().schema())
            .withSourceInput(sources.filter(SourceReview::isInput).isPresent())
            .withCode(code.now());
    this.identity = provenance.identity(config);
    if (latest.isPresent()) {
      try (Checkpoint checkpoint = latest.get()) {
        resumption.restore(checkpoint, identity, parts.experiment().schema(), observer.isPresent());
        if (config.resuming().withChanges()) {
          TransposedWeights.checkResume(
              config.outputs().runDir().orElseThrow(), parts.experiment());
        }
      }
    }
    code.report(parts, isDone());
    PrivacyClaim.of(identity).ifPresent(claim -> claim.checkLimit(config.options(), lastStep()));
    this.verdict =
        new RunVerdict(
            parts,
            Streams.concat(
                    ShardConditions.warnings(parts, trainer::assignments).stream(),
                    RareClassWarning.of(parts, trainer).stream(),
                    FallingRate.of(identity)
                        .filter(rate -> !isDone())
                        .flatMap(rate -> rate.warning(lastStep()))
                        .stream(),
                    selection.warning().stream(),
                    sources.flatMap(SourceReview::warning).stream(),
                    ItemWarning.of(parts.experiment()).stream(),
                    // Federations often have few, long steps
                    selection
                        .tooShort(lastStep())
                        .filter(line -> parts.experiment() instanceof Federated)
                        .stream())
                .toList());
    config.outputs().runDir().filter(dir -> restored).ifPresent(verdict::resume);
    for (RunOption<?> option : Flags.all().toList()) {
      option.line(config.options()).ifPresent(line -> parts.notes().put(option.name(), line));
    }
    RowOwners.mixedRowsNote(parts, identity).ifPresent(line -> parts.notes().put("defence", line));
    Cautions.backdoorNote(parts.registry(), config)
        .ifPresent(line -> parts.notes().put("backdoors", line));
    // Before the folder is written: the options for another machine may be wrong
    this.evaluator = trainer.evaluator(here);
  }

  ResultModel resultModel() {
    return ResultModel.of(
        selection.kept(), trainer.step(), trainer.parameters(), correction.shift());
  }

  void export(Path dir, ResultModel result) {
    parts.export(dir, result.model(), correction.note());
  }

  private Optional<CheckpointStore> store(Outputs outputs) {
    return outputs
        .runDir()
        .map(
            dir ->
                new CheckpointStore(
                    dir, outputs.checkpointKeep(), config.numerics().workerThreads()));
  }

  /** Whether the run had all its steps before this command. */
  boolean isDone() {
    return onlyDelivers() || hasReachedItsEnd();
  }

  boolean onlyDelivers() {
    return HostFlags.DELIVER_TO.isGiven(config.options());
  }

  boolean hasReachedItsEnd() {
    long total = config.resuming().untilStep();
    return (total > 0 && firstStep >= total) || endsEarlyAt(firstStep);
  }

  /** Whether the run is complete at a step, whatever its last step was to be. */
  boolean endsEarlyAt(long step) {
    return selection.stopsAt(step)
        || (parts.transport() instanceof SiteTransport sites && sites.isSpent());
  }

  /** Not positive if the run has no end. */
  long lastStep() {
    long more = config.from(firstStep).maxSteps();
    return isDone() ? firstStep : more > 0 ? firstStep + more : 0;
  }

  /** Makes the open folder this run's; returns where its checkpoints go, if it saves any. */
  Optional<CheckpointStore> begin(Outputs outputs) {
    if (config.resuming().overwrite()) {
      outputs.runDir().ifPresent(RunFolder::clear);
    }
    Optional<CheckpointStore> checkpointStore = store.or(() -> store(outputs));
    checkpointStore.ifPresent(this::refuseCheckpointsOfAnother);
    observer.ifPresent(looking -> looking.begin(ObservedRun.of(parts, trainer)));
    outputs.runDir().ifPresent(RunFolder::forgetOutcome);
    outputs.runDir().ifPresent(this::describe);
    outputs.runDir().ifPresent(parts.transport()::recordIn);
    return checkpointStore.filter(there -> config.checkpoint().isEnabled());
  }

  void recordLaterFallbacks(Path dir) {
    Set<String> own = parts.replica().kernelFallbacks();
    Set<String> others = trainer.kernelFallbacks();
    if (!own.isEmpty() || !others.isEmpty()) {
      RunFolder.description(dir)
          .map(json -> KernelFallbacks.added(json, Optional.of(json), own, others))
          .ifPresent(json -> RunFolder.describe(dir, json));
    }
  }

  private void describe(Path dir) {
    Optional<String> before = restored ? RunFolder.description(dir) : Optional.empty();
    RunConfig recorded =
        parts.hasTemporarySchema()
            ? SchemaArgument.set(parts.config(), dir.resolve(Schema.FILE_NAME))
                .placed(parts.copies())
                .inStepsBy(trainer.epoch()::stepsFor)
            : config;
    RunFolder.describe(
        dir,
        KernelFallbacks.added(
            provenance.json(recorded, parts.replica().dimension(), firstStep, before),
            before,
            parts.replica().kernelFallbacks(),
            trainer.kernelFallbacks()));
    if (restoredResets) {
      RunFolder.markResets(dir);
    }
    ModelFiles.write(dir, parts.experiment());
    parts.ensemble().ifPresent(models -> models.file().write(dir));
    verdict.write(dir);
  }

  /**
   * Refuses checkpoints in a folder that did not exist before: another run may have used it since.
   */
  private void refuseCheckpointsOfAnother(CheckpointStore there) {
    try {
      if (!restored && !there.isEmpty()) {
        throw Resumption.inRunDir(
            config,
            "another run has saved there meanwhile; give the command again to resume from that, or"
                + " name another folder");
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() {
    // Finish all writing before another run may lock the folder.
    try (folder;
        parts;
        trainer) {
      evaluator.close();
    }
  }
}
