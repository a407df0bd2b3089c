package dev.garrison.runner.weights;

import com.google.common.collect.Maps;
import dev.garrison.core.state.State;
import dev.garrison.experiments.Parameters;
import dev.garrison.runner.state.Checkpoint;
import java.util.Optional;
import java.util.Set;

/** The model with the lowest validation loss so far, as checkpoints hold it. Immutable. */
public final class BestModel {
  private static final String PREFIX = "best";
  private static final String PARAMETERS = "parameters";
  private static final String AVERAGES = "averages";
  private static final String STEP = "step";
  private static final String KEPT = "kept";
  private static final String UNDECIDED = "undecided";

  private final State state;

  private BestModel(State state) {
    this.state = state;
  }

  /** Copies a model with its running averages. The copy is not {@link #isKept kept}. */
  public static BestModel copyOf(long step, Parameters model) {
    State state = new State().putVector(PARAMETERS, model.toArray());
    model.state().ifPresent(averages -> state.putVector(AVERAGES, averages.toArray()));
    return new BestModel(state.putValue(STEP, step).putValue(KEPT, false));
  }

  /** Finds it in a checkpoint. */
  public static Optional<BestModel> in(Checkpoint checkpoint) {
    return of(checkpoint.stateUnder(PREFIX));
  }

  /** Finds it in a run's state, which may include its {@link #state}. */
  public static Optional<BestModel> in(State run) {
    return of(run.under(PREFIX));
  }

  private static Optional<BestModel> of(State stored) {
    if (!stored.names().containsAll(Set.of(PARAMETERS, STEP, KEPT))) {
      return Optional.empty();
    }
    State state =
        new State()
            .putValue(STEP, stored.value(STEP, Long.class))
            .putValue(KEPT, stored.value(KEPT, Boolean.class));
    stored.find(UNDECIDED, Long.class).ifPresent(step -> state.putValue(UNDECIDED, step));
    Maps.filterKeys(stored.vectors(), Set.of(PARAMETERS, AVERAGES)::contains)
        .forEach(state::putVector);
    return Optional.of(new BestModel(state));
  }

  /** What a checkpoint stores. */
  public State state() {
    return new State().putAll(PREFIX, state);
  }

  /** The step that made this model. */
  public long step() {
    return state.value(STEP, Long.class);
  }

  /** Whether it is the run's result, in place of the latest model. */
  public boolean isKept() {
    return state.value(KEPT, Boolean.class);
  }

  /** The same model with another answer to {@link #isKept}. */
  public BestModel withKept(boolean kept) {
    return new BestModel(new State().putAll(state).putValue(KEPT, kept));
  }

  /** The same model, of which the sites could not say whether that of a later step is better. */
  public BestModel undecidedAt(long later) {
    return new BestModel(new State().putAll(state).putValue(UNDECIDED, later));
  }

  /** Whether this is the latest step of {@link #undecidedAt}. */
  public boolean isUndecidedAt(long later) {
    return state.find(UNDECIDED, Long.class).equals(Optional.of(later));
  }

  /** Whether a later model has as many running averages. Unfrozen tensors add to them. */
  public boolean fits(Parameters later) {
    return state.vectors().getOrDefault(AVERAGES, new float[0]).length
        == later.state().map(Parameters::dimension).orElse(0);
  }

  /** The model for evaluations; closed by the caller. */
  public Parameters model() {
    Parameters model = Parameters.copyOf(state.vector(PARAMETERS));
    return state.names().contains(AVERAGES)
        ? model.withState(Parameters.copyOf(state.vector(AVERAGES)))
        : model;
  }
}
