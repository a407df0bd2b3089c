package dev.garrison.runner.trainers.parts;

import com.google.common.collect.Maps;
import dev.garrison.aggregators.kernels.RowMeans;
import dev.garrison.core.state.State;
import dev.garrison.core.state.TypedStateful;
import dev.garrison.experiments.Parameters;
import dev.garrison.runner.state.Checkpoint;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * The running averages of several servers or nodes, each of which keeps its own. Those of the run's
 * model are their mean.
 *
 * @param byOwner empty if the model has no running averages
 * @param counted selects the owners whose mean is taken
 */
public record ModelStates(SortedMap<Integer, ModelState> byOwner, IntPredicate counted)
    implements TypedStateful {
  /** Gives each owner what {@code create} returns. */
  public static ModelStates of(
      IntStream owners, IntPredicate counted, Supplier<Optional<ModelState>> create) {
    SortedMap<Integer, ModelState> all = new TreeMap<>();
    owners.forEach(owner -> create.get().ifPresent(state -> all.put(owner, state)));
    return new ModelStates(all, counted);
  }

  /** Those of one owner. Different owners' may be updated at the same time. */
  public Optional<ModelState> get(int owner) {
    return Optional.ofNullable(byOwner.get(owner));
  }

  /** See {@link ModelState#startFrom}. */
  public void startFrom(float[] trained) {
    byOwner.values().forEach(state -> state.startFrom(trained));
  }

  /** A model with the mean. Closing the result closes {@code parameters}. */
  public Parameters join(Parameters parameters) {
    return byOwner.isEmpty() ? parameters : parameters.withState(Parameters.copyOf(mean()));
  }

  private float[] mean() {
    float[][] rows =
        Maps.filterKeys(byOwner, counted::test).values().stream()
            .map(ModelState::values)
            .toArray(float[][]::new);
    float[] mean = new float[rows[0].length];
    RowMeans.mean(rows, mean);
    return mean;
  }

  /** The mean has the name under which readers of any checkpoint find running averages. */
  @Override
  public State save() {
    State all = new State();
    byOwner.forEach((owner, one) -> all.putAll("of" + owner, one.save()));
    return byOwner.isEmpty() ? all : all.putVector(Checkpoint.AVERAGES, mean());
  }

  @Override
  public void load(State state) {
    byOwner.forEach((owner, one) -> one.load(state.under("of" + owner)));
  }
}
