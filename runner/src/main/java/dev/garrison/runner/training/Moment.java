package dev.garrison.runner.training;

import dev.garrison.core.state.State;
import dev.garrison.experiments.Parameters;
import dev.garrison.runner.optimizers.Snapshot;
import dev.garrison.runner.state.Checkpoint;
import dev.garrison.runner.state.MemoryFiles;

/**
 * A trainer's state between two steps, taken without copying. Every owner closes it.
 *
 * @param step updates made so far
 * @param vectors the model and the vectors beside it
 * @param beside all other state; it never changes. If it is left out, the model can be evaluated
 *     but the run not resumed
 * @param files those that {@code beside} names
 */
record Moment(long step, Snapshot vectors, State beside, MemoryFiles files)
    implements AutoCloseable {
  Moment(long step, Snapshot vectors, State beside) {
    this(step, vectors, beside, new MemoryFiles(beside.json()));
  }

  /** The model. */
  Parameters model() {
    return vectors.parameters();
  }

  Checkpoint checkpoint(String identity) {
    Checkpoint.Builder builder =
        Checkpoint.builder(step, identity).put(Checkpoint.PARAMETERS, vectors.parameters());
    vectors.slots().forEach(builder::put);
    return builder.putAll(beside).build();
  }

  /** Adds an owner. */
  Moment retain() {
    vectors.parameters().retain();
    vectors.slots().values().forEach(Parameters::retain);
    files.retain();
    return this;
  }

  @Override
  public void close() {
    vectors.close();
    files.close();
  }
}
