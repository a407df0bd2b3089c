package dev.garrison.runner.state;

import static com.google.common.base.Preconditions.checkArgument;
import static com.google.common.base.Preconditions.checkState;

import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.Maps;
import com.google.common.collect.Sets;
import dev.garrison.core.StateNames;
import dev.garrison.core.marks.Internal;
import dev.garrison.core.state.State;
import dev.garrison.experiments.Parameters;

/**
 * Everything needed to resume a run: named vectors and values, the step and the run's identity.
 * Immutable. Closing it releases its reference to each vector.
 *
 * @param step updates made so far
 * @param run the run's identity
 * @param vectors the vectors by name; names are words joined by slashes, like {@code optimizer/m}
 * @param values the JSON of the parts' typed values, by name
 */
public record Checkpoint(
    long step,
    String run,
    ImmutableSortedMap<String, Parameters> vectors,
    ImmutableSortedMap<String, String> values)
    implements AutoCloseable {

  /** The name of the model's vector. */
  public static final String PARAMETERS = "parameters";

  /** What the names of a model's running averages, and of what belongs to them, begin with. */
  public static final String MODEL_STATE = "model-state";

  /** The name of the running averages under {@link #MODEL_STATE}. */
  public static final String AVERAGES = "averages";

  /** Refuses what a checkpoint cannot hold. */
  public Checkpoint {
    checkArgument(step >= 0, "checkpoint: needs step >= 0, got %s", step);
    for (String name : Sets.union(vectors.keySet(), values.keySet())) {
      checkArgument(
          !name.isEmpty() && !CheckpointTensors.RESERVED.contains(name),
          "checkpoint: a vector cannot be called \"%s\"",
          name);
    }
  }

  /** Starts a checkpoint. */
  public static Builder builder(long step, String run) {
    return new Builder(step, run);
  }

  /** Whether there is a model, as in every checkpoint of a run. */
  public boolean hasParameters() {
    return vectors.containsKey(PARAMETERS);
  }

  /**
   * The model.
   *
   * @throws IllegalStateException if there is none
   */
  public Parameters parameters() {
    checkState(hasParameters(), "checkpoint of step %s: has no parameters", step);
    return vectors.get(PARAMETERS);
  }

  /**
   * The model for evaluations: with its running averages, if it has any.
   *
   * @return closed by the caller
   * @throws IllegalStateException if there is none
   */
  public Parameters model() {
    Parameters model = parameters().retain();
    Parameters averages = vectors.get(MODEL_STATE + "/" + AVERAGES);
    return averages == null ? model : model.withState(averages.retain());
  }

  /** The vectors whose names start with a prefix and a slash, by the rest of the name. */
  public ImmutableSortedMap<String, Parameters> under(String prefix) {
    ImmutableSortedMap.Builder<String, Parameters> found = ImmutableSortedMap.naturalOrder();
    vectors.forEach((name, vector) -> {
      if (name.startsWith(prefix + "/")) {
        found.put(name.substring(prefix.length() + 1), vector);
      }
    });
    return found.build();
  }

  /** Copies of all that is stored under a prefix, as {@code Stateful.restore} takes it. */
  public ImmutableSortedMap<String, float[]> arraysUnder(String prefix) {
    return ImmutableSortedMap.copyOf(stateUnder(prefix).toArrays());
  }

  /** Returns the values under a prefix, and copies of the vectors. */
  @Internal
  public State stateUnder(String prefix) {
    State state = State.fromArrays(Maps.transformValues(under(prefix), Parameters::toArray));
    StateNames.unprefix(prefix, values).forEach(state::putJson);
    return state;
  }

  @Override
  public void close() {
    vectors.values().forEach(Parameters::close);
  }

  /** Builds a checkpoint. One thread. */
  public static final class Builder {
    private final long step;
    private final String run;
    private final ImmutableSortedMap.Builder<String, Parameters> vectors =
        ImmutableSortedMap.naturalOrder();

    private final ImmutableSortedMap.Builder<String, String> values =
        ImmutableSortedMap.naturalOrder();

    private Builder(long step, String run) {
      this.step = step;
      this.run = run;
    }

    /** Adds a vector without copying it. The caller still closes its own reference. */
    public Builder put(String name, Parameters vector) {
      vectors.put(name, vector.retain());
      return this;
    }

    /** Adds a copy of an array. */
    public Builder put(String name, float[] values) {
      vectors.put(name, Parameters.copyOf(values));
      return this;
    }

    /** Adds a state's values, and copies of its vectors. */
    @Internal
    public Builder putAll(State state) {
      state.vectors().forEach(this::put);
      values.putAll(state.json());
      return this;
    }

    /**
     * Builds the checkpoint.
     *
     * @throws IllegalArgumentException if two vectors have the same name
     */
    public Checkpoint build() {
      return new Checkpoint(step, run, vectors.buildOrThrow(), values.buildOrThrow());
    }
  }
}
