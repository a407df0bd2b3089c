package dev.garrison.runner.scenarios;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;

import dev.garrison.core.Bindings;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.Seed;
import dev.garrison.experiments.Parameters;
import dev.garrison.runner.cli.Request;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.optimizers.Snapshot;
import dev.garrison.runner.state.Checkpoint;
import dev.garrison.runner.trainers.StepReport;
import dev.garrison.runner.trainers.StopSignal;
import dev.garrison.runner.trainers.Trainer;
import dev.garrison.runner.trainers.TrainerParts;
import dev.garrison.runner.training.Kinds;
import dev.garrison.runner.transport.InProcess;
import dev.garrison.runner.weights.StoredModel;
import java.util.ArrayList;
import java.util.List;

/** A command line's trainer without the run around it: no files, no evaluations. */
public final class Stepper implements AutoCloseable {
  public static final PluginRegistry REGISTRY = PluginRegistry.load(Kinds.ALL, List.of());

  public final TrainerParts parts;
  public final Trainer trainer;
  public final List<StepReport> reports = new ArrayList<>();

  public Stepper(String command) {
    this(command, REGISTRY);
  }

  public Stepper(String command, PluginRegistry registry) {
    RunConfig config =
        ((Request.Run) Request.parse((command + " --checkpoint-dir -").split(" +")).action())
            .config();
    parts = new TrainerParts(registry, config, new InProcess(config), new StopSignal());
    try {
      trainer =
          REGISTRY.create(
              Trainer.KIND, config.trainer(), Bindings.none().with(TrainerParts.class, parts));
    } catch (RuntimeException e) {
      parts.close();
      throw e;
    }
  }

  /** The parameters, and then the running averages, after some steps. */
  public static float[] train(String command, int steps) {
    try (Stepper run = new Stepper(command)) {
      return run.start().advance(steps).model();
    }
  }

  /** Fails unless a run that is restored after one step makes the same next two. */
  public static void assertResumes(String command) {
    try (Stepper whole = new Stepper(command);
        Stepper rest = new Stepper(command);
        Checkpoint saved = whole.start().advance(1).checkpoint();
        Parameters model = saved.model()) {
      assertArrayEquals(whole.model(), StoredModel.flatten(model));
      rest.trainer.restore(saved, false);
      assertArrayEquals(whole.advance(2).model(), rest.advance(2).model());
    }
  }

  public Stepper start() {
    trainer.initialize(parts.replica().initialParameters(new Seed(1)));
    return this;
  }

  public Stepper advance(int steps) {
    for (int k = 0; k < steps; k++) {
      trainer.advance((report, summary) -> reports.add(report));
    }
    return this;
  }

  public float[] model() {
    return StoredModel.flatten(trainer.parameters());
  }

  public Checkpoint checkpoint() {
    try (Snapshot now = trainer.snapshot()) {
      Checkpoint.Builder all =
          Checkpoint.builder(trainer.step(), "").put(Checkpoint.PARAMETERS, now.parameters());
      now.slots().forEach(all::put);
      trainer.state().forEach(all::put);
      return all.build();
    }
  }

  @Override
  public void close() {
    trainer.close();
    parts.close();
  }
}
