package dev.garrison.runner.weights;

import com.google.common.collect.ImmutableList;
import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;
import com.google.common.primitives.Floats;
import dev.garrison.core.UserException;
import dev.garrison.core.files.FileDigests;
import dev.garrison.experiments.DataFingerprint;
import dev.garrison.experiments.ModelFile;
import dev.garrison.experiments.Parameters;
import dev.garrison.experiments.ProbabilityNote;
import dev.garrison.experiments.ReplicaOptions;
import dev.garrison.experiments.inference.InferenceGraph;
import dev.garrison.experiments.schema.Label;
import dev.garrison.experiments.schema.Schema;
import dev.garrison.experiments.sites.SiteData;
import dev.garrison.results.votes.EnsembleFile;
import dev.garrison.results.votes.PackedModels;
import dev.garrison.runner.state.Checkpoint;
import dev.garrison.runner.stored.FallbackFile;
import dev.garrison.runner.stored.SavedRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The weights of an export, or those that a run scored, with their graph. Immutable.
 *
 * @param graph empty for a run of version 0.1, and for a model without outputs
 * @param values the parameters, then the running averages; not to be modified
 * @param step the step that made the weights; empty for an export
 * @param isBest whether {@code --keep-best} chose these weights among those of a run
 * @param isBalanced whether its probabilities are known to be those of equally common classes
 */
@SuppressWarnings("ArrayRecordComponent")
public record StoredModel(
    Optional<InferenceGraph> graph,
    float[] values,
    OptionalLong step,
    boolean isBest,
    boolean isBalanced) {
  /** The file of a run's folder with the model's graph. */
  public static final String GRAPH = "model.pb";

  /** Why an ensemble is refused in the place of a model. */
  public static final String SEVERAL =
      "holds an ensemble, not one model; give it alone to garrison predict, or name one worker's folder in its export";

  /** The file of an export with the model's graph. */
  public static final String EXPORTED_GRAPH = "saved_model.pb";

  /** The files that decide a model's answers, apart from a run's checkpoints. */
  private static final ImmutableList<String> DESCRIBING_FILES =
      ImmutableList.<String>builder()
          .add(GRAPH, EXPORTED_GRAPH, Schema.FILE_NAME)
          .add(EnsembleFile.NAME, FallbackFile.PATH, SiteData.MAPPING)
          .add(FileDigests.EXPORTED_WEIGHTS, FallbackFile.EXPORTED_WEIGHTS)
          .addAll(Stream.of(ProbabilityNote.values()).map(ProbabilityNote::fileName).toList())
          .build();

  /** Refuses values that do not fit the graph. */
  public StoredModel {
    if (graph.isPresent() && graph.get().size() != values.length) {
      throw new UserException(
          "its graph has %d weights, but %d are saved; copy the whole folder again"
              .formatted(graph.get().size(), values.length));
    }
  }

  /**
   * Reads a run's folder or an export, and writes nothing.
   *
   * @param threads TensorFlow's threads for one operation, the same for all sessions of the process
   * @throws UserException if it is neither, has no weights, or is damaged
   */
  public static StoredModel read(Path dir, int threads) {
    if (EnsembleFile.isIn(dir)) {
      throw new UserException(dir + ": " + SEVERAL);
    }
    try {
      checkFiles(dir);
      if (Files.isRegularFile(dir.resolve(EXPORTED_GRAPH))) {
        InferenceGraph graph = graph(dir.resolve(EXPORTED_GRAPH));
        return new StoredModel(
            Optional.of(graph),
            graph.readValues(dir, new ReplicaOptions(threads, false, 0, 0)),
            OptionalLong.empty(),
            false,
            ProbabilityNote.BALANCED.isIn(dir));
      }
      return ofRun(dir, threads);
    } catch (IOException e) {
      throw UserException.unreadable(dir, e);
    } catch (UserException e) {
      throw e.getMessage().startsWith(dir + ":") || e.getMessage().startsWith(dir + "/")
          ? e
          : new UserException(dir + ": " + e.getMessage(), e);
    }
  }

  private static StoredModel ofRun(Path dir, int threads) throws IOException {
    if (SavedRun.find(dir).isEmpty()) {
      throw new UserException(Files.exists(dir) ? "neither a run nor an export" : "no such folder")
          .withRemedy("name a folder that has run.json or " + EXPORTED_GRAPH);
    }
    Path graph = dir.resolve(GRAPH);
    SavedRun run = SavedRun.read(dir);
    checkSchema(run);
    try (Checkpoint checkpoint = ScoredCheckpoint.read(run, threads)) {
      Optional<BestModel> kept = BestModel.in(checkpoint).filter(BestModel::isKept);
      try (Parameters model = kept.map(BestModel::model).orElseGet(checkpoint::model)) {
        return new StoredModel(
            Files.exists(graph) ? Optional.of(graph(graph)) : Optional.empty(),
            StoredShift.in(checkpoint).addedTo(flatten(model)),
            OptionalLong.of(kept.map(BestModel::step).orElse(checkpoint.step())),
            kept.isPresent(),
            StoredShift.isMissing(run, checkpoint));
      }
    }
  }

  /** Reads each worker's model from the run of an ensemble; empty for one that has failed. */
  public static List<Optional<StoredModel>> readEnsemble(Path dir, int workers) throws IOException {
    // Refuses a later format
    SavedRun run = SavedRun.read(dir);
    checkFiles(dir);
    Optional<InferenceGraph> graph = Optional.of(graph(dir.resolve(GRAPH)));
    try (Checkpoint checkpoint = ScoredCheckpoint.read(run, 1);
        Parameters packed = StoredShift.in(checkpoint).applyTo(checkpoint.parameters())) {
      if (checkpoint.parameters().dimension() != workers * (graph.get().size() + 1)) {
        throw new UserException(
            "%s: its checkpoint does not hold %d such models; copy the whole folder again"
                .formatted(dir, workers));
      }
      boolean balanced = StoredShift.isMissing(run, checkpoint);
      return IntStream.range(0, workers)
          .mapToObj(id ->
              PackedModels.read(packed, id, workers)
                  .map(values ->
                      new StoredModel(
                          graph, values, OptionalLong.of(checkpoint.step()), false, balanced)))
          .toList();
    }
  }

  private static void checkFiles(Path dir) {
    // The schema's reader comes first, since it tells a later format from damage
    schema(dir);
    FileDigests.check(dir, DESCRIBING_FILES);
  }

  /** Compares a table's classes with those in run.json, which runs without digests have too. */
  private static void checkSchema(SavedRun run) {
    if (!run.hasIdentity() || !run.experiment().name().equals("csv")) {
      return;
    }
    Optional<DataFingerprint> data = run.get(json -> run.identity().data());
    if (data.isPresent()
        && schema(run.folder()).map(Schema::label).orElse(null) instanceof Label.Classes classes
        && !classes.names().equals(data.get().train().classNames())) {
      throw new UserException(
          "its schema.json and run.json name different classes; restore them, and rename classes only in an export");
    }
  }

  private static InferenceGraph graph(Path file) throws IOException {
    return InferenceGraph.parse(ModelFile.HERE.read(file).read());
  }

  /** The schema in a run's folder or an export; empty for those of version 0.1. */
  public static Optional<Schema> schema(Path dir) {
    return Optional.of(dir.resolve(Schema.FILE_NAME)).filter(Files::exists).map(Schema::read);
  }

  /** A copy of a model's parameters, followed by its running averages. */
  public static float[] flatten(Parameters model) {
    float[] parameters = model.toArray();
    return model.state().map(state -> Floats.concat(parameters, flatten(state))).orElse(parameters);
  }

  /** A hash of the values: the same for a run and its export, wherever they lie. */
  public String hash() {
    Hasher hasher = Hashing.murmur3_128().newHasher();
    for (float value : values) {
      hasher.putFloat(value);
    }
    return hasher.hash().toString();
  }
}
