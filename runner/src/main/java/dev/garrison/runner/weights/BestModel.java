package dev.garrison.runner.weights;

import com.google.common.collect.Maps;
import dev.garrison.experiments.Parameters;
import dev.garrison.runner.state.Checkpoint;
import dev.garrison.runner.stored.StoredCounts;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The model with the lowest validation loss so far, as checkpoints hold it. Immutable. */
public final class BestModel {
  private static final String PREFIX = "best";
  private static final String PARAMETERS = PREFIX + "/parameters";
  private static final String AVERAGES = PREFIX + "/averages";
  private static final String STEP = PREFIX + "/step";
  private static final String KEPT = PREFIX + "/kept";
  private static final String UNDECIDED = PREFIX + "/undecided";

  private final Map<String, float[]> arrays;

  private BestModel(Map<String, float[]> arrays) {
    this.arrays = Map.copyOf(arrays);
  }

  /** Copies a model with its running averages. The copy is not {@link #isKept kept}. */
  public static BestModel copyOf(long step, Parameters model) {
    Map<String, float[]> arrays = new HashMap<>();
    arrays.put(PARAMETERS, model.toArray());
    model.state().ifPresent(averages -> arrays.put(AVERAGES, averages.toArray()));
    arrays.put(STEP, StoredCounts.of(new long[] {step}));
    arrays.put(KEPT, new float[] {0});
    return new BestModel(arrays);
  }

  /** Finds it in a checkpoint. */
  public static Optional<BestModel> in(Checkpoint checkpoint) {
    Map<String, float[]> state = new HashMap<>();
    checkpoint.arraysUnder(PREFIX).forEach((name, array) -> state.put(PREFIX + "/" + name, array));
    return in(state);
  }

  /** Finds it in a run's state, which may include its {@link #arrays}. */
  public static Optional<BestModel> in(Map<String, float[]> state) {
    return state.keySet().containsAll(Set.of(PARAMETERS, STEP, KEPT))
        ? Optional.of(
            new BestModel(
                Maps.filterKeys(
                    state, Set.of(PARAMETERS, AVERAGES, STEP, KEPT, UNDECIDED)::contains)))
        : Optional.empty();
  }

  /** What a checkpoint stores; not to be modified. */
  public Map<String, float[]> arrays() {
    return arrays;
  }

  /** The step that made this model. */
  public long step() {
    long[] step = new long[1];
    StoredCounts.read(arrays.get(STEP), step);
    return step[0];
  }

  /** Whether it is the run's result, in place of the latest model. */
  public boolean isKept() {
    return arrays.get(KEPT)[0] != 0;
  }

  /** The same model with another answer to {@link #isKept}. */
  public BestModel withKept(boolean kept) {
    Map<String, float[]> changed = new HashMap<>(arrays);
    changed.put(KEPT, new float[] {kept ? 1 : 0});
    return new BestModel(changed);
  }

  /** The same model, of which the sites could not say whether that of a later step is better. */
  public BestModel undecidedAt(long later) {
    Map<String, float[]> changed = new HashMap<>(arrays);
    changed.put(UNDECIDED, StoredCounts.of(new long[] {later}));
    return new BestModel(changed);
  }

  /** Whether this is the latest step of {@link #undecidedAt}. */
  public boolean isUndecidedAt(long later) {
    return Arrays.equals(arrays.get(UNDECIDED), StoredCounts.of(new long[] {later}));
  }

  /** Whether a later model has as many running averages. Unfrozen tensors add to them. */
  public boolean fits(Parameters later) {
    return arrays.getOrDefault(AVERAGES, new float[0]).length
        == later.state().map(Parameters::dimension).orElse(0);
  }

  /** The model for evaluations; closed by the caller. */
  public Parameters model() {
    Parameters model = Parameters.copyOf(arrays.get(PARAMETERS));
    return arrays.containsKey(AVERAGES)
        ? model.withState(Parameters.copyOf(arrays.get(AVERAGES)))
        : model;
  }
}
