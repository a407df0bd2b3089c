package dev.garrison.runner.training;

import dev.garrison.core.PluginRegistry;
import dev.garrison.experiments.Experiment;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.options.MissingF;
import dev.garrison.runner.process.EndOfInput;
import dev.garrison.runner.recommendation.AttackerDataChoice;
import dev.garrison.runner.recommendation.PeerDefaults;
import dev.garrison.runner.recommendation.Recommendation;
import dev.garrison.runner.trainers.StopSignal;
import dev.garrison.runner.trainers.TrainerParts;
import dev.garrison.runner.transport.Transport;
import dev.garrison.runner.weights.KeptSchema;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/** Turns the configuration that was asked for into the parts of a run. Used once. */
final class PartsFactory {
  private static final Logger LOG = LogManager.getLogger();

  private final PluginRegistry registry;
  private final RunConfig asked;
  private Optional<Experiment> experiment;
  private Optional<Recommendation> recommended = Optional.empty();
  private boolean watchesInput;
  private Consumer<String> choices = System.out::println;

  /** A Java program's own experiment, before the options are applied to it. */
  private final Optional<Experiment> object;

  /** Takes a Java program's own experiment, if there is one. */
  PartsFactory(PluginRegistry registry, RunConfig asked, Optional<Experiment> own) {
    this.registry = registry;
    RunConfig current = UpgradedRun.withoutRetired(registry, asked);
    this.asked = current.withOptions(PeerDefaults.complete(registry, current, current.resumed()));
    object = own;
    experiment = own.map(given -> ExperimentObject.withOptions(given, asked));
  }

  /** Lets the end of standard input stop the run, if its options ask for that. */
  PartsFactory watchingInput() {
    watchesInput = asked.behaviour().endWithInput();
    return this;
  }

  /** Sends the chosen options to the log instead of standard output. */
  PartsFactory loggingChoices() {
    choices = LOG::info;
    return this;
  }

  TrainerParts parts(StopSignal stop) {
    if (asked.resumed().isEmpty()) {
      MissingF.refuse(registry, asked.options());
    }
    RunConfig dealt = AttackerDataChoice.complete(asked, this::read);
    if (Recommendation.isNeeded(asked.options())) {
      RunPlugins.checkCredentials(registry, dealt);
      recommended = Optional.of(Recommendation.of(registry, dealt, this::read));
    }
    RunConfig complete = recommended.map(one -> one.applyTo(dealt)).orElse(dealt);
    RunConfig config = UpgradedRun.config(registry, complete);
    Transport transport = RunPlugins.transport(registry, config);
    if (watchesInput) {
      // Not before the transport is built, which may read its credentials from there
      EndOfInput.watch(stop::ask);
    }
    TrainerParts parts;
    if (object.isPresent()) {
      // A resumed run may have inherited its class weights
      Experiment own = ExperimentObject.withOptions(object.get(), config);
      parts = new TrainerParts(registry, config, transport, stop, own);
    } else {
      parts =
          KeptSchema.parts(
              config,
              asRead(config, transport, stop),
              kept -> new TrainerParts(registry, kept, transport, stop));
    }
    recommendation().ifPresent(found -> found.warnings().forEach(parts.notes()::warn));
    return parts;
  }

  /** Says what was chosen. The caller first prepares the run, since a refused run says only why. */
  void announceChoices() {
    // A short form has printed its defence in its command, but the warnings belong to the run
    recommendation()
        .ifPresent(found -> {
          (recommended.isPresent() ? found.lines() : found.noteLines()).forEach(choices);
          found.warnings().forEach(LOG::warn);
        });
  }

  private Optional<Recommendation> recommendation() {
    return recommended.or(
        () -> Optional.ofNullable(registry.provided().values().getInstance(Recommendation.class)));
  }

  private TrainerParts asRead(RunConfig config, Transport transport, StopSignal stop) {
    if (experiment.isEmpty()) {
      return new TrainerParts(registry, config, transport, stop);
    }
    // Class weights change the experiment's partition, and then the data are read again
    Experiment data =
        config.experiment().equals(asked.experiment())
            ? experiment.get()
            : Recommendation.readQuietly(registry, config);
    return new TrainerParts(registry, config, transport, stop).alreadyRead(data);
  }

  private Experiment read() {
    experiment = experiment.or(() -> Optional.of(Recommendation.read(registry, asked)));
    return experiment.orElseThrow();
  }
}
