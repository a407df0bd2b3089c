package dev.garrison.runner.training;

import dev.garrison.core.PluginRegistry;
import dev.garrison.core.Reason;
import dev.garrison.core.UserException;
import dev.garrison.experiments.schema.Schema;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.options.Flags;
import dev.garrison.runner.options.HostFlags;
import dev.garrison.runner.provenance.Changes;
import dev.garrison.runner.provenance.ResolvedArguments;
import dev.garrison.runner.recommendation.FallingRate;
import dev.garrison.runner.state.Checkpoint;
import dev.garrison.runner.state.CheckpointStore;
import dev.garrison.runner.state.RetiredStage;
import dev.garrison.runner.stored.Identity;
import dev.garrison.runner.stored.PrivacyClaim;
import dev.garrison.runner.trainers.Trainer;
import dev.garrison.runner.weights.SchemaChanges;
import dev.garrison.runner.weights.StoredModel;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/** Brings a trainer to the latest checkpoint of its run. */
record Resumption(PluginRegistry registry, RunConfig config, Trainer trainer) {
  private static final Logger LOG = LogManager.getLogger();

  Optional<Checkpoint> latest(CheckpointStore store) {
    try {
      return store.latest();
    } catch (IOException e) {
      throw inRunDir(config, "cannot be read: " + Reason.of(e)).because(e);
    }
  }

  static UserException inRunDir(RunConfig config, String problem) {
    return UserException.option(
        HostFlags.CHECKPOINT_DIR.name(), config.outputs().runDir().orElseThrow(), problem);
  }

  /** Refuses the checkpoint of a run with another identity, unless changes are allowed. */
  void restore(
      Checkpoint checkpoint, Identity identity, Schema schema, RunSpan span, boolean quietly) {
    Identity before = Identity.parse(checkpoint.run());
    // A finished run's result must not pass for that of a model which may be another one
    if (!span.isDone()) {
      before = acceptingOtherPython(before, identity);
    }
    List<String> changes =
        new Changes(
                new ResolvedArguments(registry),
                "in the checkpoint of step " + checkpoint.step(),
                "now")
            .between(extended(before, identity, checkpoint.step()).json(), identity.json());
    if (!changes.isEmpty()) {
      changes = withThoseOf(schema, changes);
    }
    if (!changes.isEmpty() && !config.resuming().withChanges()) {
      throw inRunDir(config, "the run there is another one:\n  " + String.join("\n  ", changes))
          .withRemedy(
              "give what it was made with, name another folder, or resume anyway with"
                  + " --resume-with-changes");
    }
    PrivacyClaim.checkResume(before, identity);
    restore(RetiredStage.removedFrom(checkpoint, identity.json()), !changes.isEmpty());
    if (!quietly) {
      LOG.info("resuming from the checkpoint of step {}", checkpoint.step());
    }
    UpgradedRun.announce(
        registry, config, before, !checkpoint.under(Checkpoint.MODEL_STATE).isEmpty());
    changes.forEach(change -> LOG.warn("changed: {}", change));
    if (before.data().isEmpty()) {
      LOG.warn(
          "the checkpoint does not say which data it was made with: see that they are the same");
    }
  }

  /** Gives a stored simulation today's hash of the model, if the two cannot be compared. */
  private static Identity acceptingOtherPython(Identity before, Identity now) {
    Optional<Identity> accepted = before.withModelOf(now);
    if (accepted.isPresent()) {
      LOG.warn(
          "the checkpoint is of another Python or an earlier Garrison: see that your model and functions are the same");
    }
    return accepted.orElse(before);
  }

  /** An extended schedule is no change, since it would have led to the same checkpoint. */
  private static Identity extended(Identity before, Identity now, long step) {
    boolean continues =
        FallingRate.of(before)
            .flatMap(earlier -> FallingRate.of(now).filter(rate -> rate.continues(earlier, step)))
            .isPresent();
    return continues ? before.with(Flags.LEARNING_RATE, now) : before;
  }

  /** Puts the schema's changes first. No option allows those that spoil the weights. */
  private List<String> withThoseOf(Schema schema, List<String> others) {
    Path dir = config.outputs().runDir().orElseThrow();
    SchemaChanges changes = new SchemaChanges(StoredModel.schema(dir).orElse(schema), schema);
    List<String> all =
        Stream.concat(changes.lines().stream().map("the schema: "::concat), others.stream())
            .toList();
    if (changes.areHarmful()) {
      throw inRunDir(config, "the run there is another one:\n  " + String.join("\n  ", all))
          .withRemedy(
              "its weights fit only their own schema, so give data that follow %s, or name another folder"
                  .formatted(dir.resolve(Schema.FILE_NAME)));
    }
    return all;
  }

  private void restore(Checkpoint checkpoint, boolean withChanges) {
    String what = "the checkpoint of step " + checkpoint.step();
    if (!checkpoint.hasParameters()) {
      throw HostFlags.CHECKPOINT_DIR.refusal(what + " is not Garrison's");
    }
    try {
      trainer.restore(checkpoint, withChanges);
    } catch (IllegalArgumentException e) {
      throw HostFlags.CHECKPOINT_DIR
          .refusal(
              what
                  + " does not fit this run ("
                  + e.getMessage()
                  + "); give the arguments it was made with, or another folder")
          .because(e);
    }
  }
}
