package dev.garrison.runner.weights;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;
import dev.garrison.core.DataShape;
import dev.garrison.core.UserException;
import dev.garrison.experiments.Experiment;
import dev.garrison.experiments.Weight;
import dev.garrison.experiments.inference.InferenceGraph;
import dev.garrison.experiments.schema.Schema;
import dev.garrison.experiments.schema.TableInputs;
import dev.garrison.experiments.tensors.NamedTensors;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.options.HostFlags;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/** The weights that {@code --init-from} gives a new run. Immutable. */
public record InitialWeights(Path dir, StoredModel stored) {
  /** The option, and the property of a run's identity that has the hash of the weights. */
  public static final String OPTION = "init-from";

  private static final Logger LOG = LogManager.getLogger();

  /**
   * Reads them; empty if the run draws its own.
   *
   * @throws UserException if the folder has none
   */
  public static Optional<InitialWeights> of(RunConfig config) {
    int threads = config.numerics().workerThreads();
    return HostFlags.INIT_FROM.blamedFor(() ->
        config
            .resuming()
            .initFrom()
            .map(dir -> new InitialWeights(dir, StoredModel.read(dir, threads))));
  }

  /** Returns whether their probabilities are known to be those of equally common classes. */
  public boolean isBalanced() {
    return stored.isBalanced();
  }

  /** Tells these weights from others. */
  public String hash() {
    return stored.hash();
  }

  /**
   * The parameters for an experiment's model, followed by its running averages; not to be modified.
   *
   * @throws UserException if they are those of another model
   */
  public float[] valuesFor(Experiment experiment) {
    Optional<Schema> schema = StoredModel.schema(dir);
    if (schema.isEmpty()
        && Stream.of(StoredModel.GRAPH, "raw-inputs.json")
            .map(dir::resolve)
            .anyMatch(Files::exists)) {
      // Every release that wrote one of these files wrote a schema too
      throw UserException.option(OPTION, dir, "its schema.json is missing; restore it");
    }
    schema.ifPresent(before -> compare(before, experiment));
    DataShape data = experiment.train().shape();
    List<Weight> wanted =
        ImmutableList.copyOf(
            Iterables.concat(experiment.model().weights(data), experiment.model().state(data)));
    List<InferenceGraph.Variable> given =
        stored.graph().map(InferenceGraph::variables).orElse(ImmutableList.of());
    for (int i = 0; i < Math.min(given.size(), wanted.size()); i++) {
      Weight weight = wanted.get(i);
      if (!weight.shape().equals(given.get(i).shape())) {
        throw misfit(given.get(i).toString(), weight.name() + " " + weight.shape());
      }
    }
    long size = wanted.stream().mapToLong(Weight::size).sum();
    if (size < stored.values().length
        && experiment.model() instanceof NamedTensors model
        && model.unfrozen().orElse(model) instanceof NamedTensors unfrozen) {
      size += (long) unfrozen.stateSize() - model.stateSize();
    }
    if (size != stored.values().length) {
      throw misfit(stored.values().length + " weights", Long.toString(size));
    }
    TransposedWeights.check(OPTION, dir, stored.graph(), experiment);
    return stored.values();
  }

  /**
   * Weights of the right shape are still wrong for other columns, or for these in another order.
   */
  private void compare(Schema before, Experiment experiment) {
    SchemaChanges changes = new SchemaChanges(before, experiment.schema());
    if (!changes.reach(SchemaChanges.Harm.SLIGHT)) {
      return;
    }
    String all = changes.beyondDrift();
    boolean tables =
        before.inputs() instanceof TableInputs
            && experiment.schema().inputs() instanceof TableInputs;
    // Training can adapt to another scaling, and released commands rely on that
    if (tables && changes.reach(SchemaChanges.Harm.LAYOUT)) {
      throw UserException.option(OPTION, dir, "its model has another schema (" + all + ")")
          .withRemedy(
              "read the data with schema:%s, or leave the option out"
                  .formatted(dir.resolve(Schema.FILE_NAME)));
    }
    LOG.warn(
        "--init-from: {} was trained with another schema: {}{}",
        dir,
        all,
        tables
            ? "; that is right for a column in another unit, but if the units are the same, add schema:"
                + dir.resolve(Schema.FILE_NAME)
            : "");
  }

  private UserException misfit(String there, String here) {
    return UserException.option(
            OPTION, dir, "its model has %s where this run's has %s".formatted(there, here))
        .withRemedy("choose the same model, and data of the same shape");
  }
}
