package dev.garrison.runner.training;

import com.google.common.primitives.Ints;
import dev.garrison.core.UserException;
import dev.garrison.core.internal.Internal;
import dev.garrison.experiments.ModelExport;
import dev.garrison.experiments.inference.internal.ExampleEncoder;
import dev.garrison.experiments.inference.internal.Examples;
import dev.garrison.experiments.inference.internal.InferenceGraph;
import dev.garrison.experiments.inference.internal.InferenceSession;
import dev.garrison.experiments.internal.ProbabilityNote;
import dev.garrison.experiments.internal.output.CsvWriter;
import dev.garrison.experiments.internal.output.TableWriter;
import dev.garrison.experiments.internal.sites.SiteData;
import dev.garrison.experiments.schema.Schema;
import dev.garrison.experiments.schema.SchemaAnnotations;
import dev.garrison.runner.internal.vote.Ballots;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.DoubleConsumer;
import java.util.function.ObjLongConsumer;
import java.util.stream.Stream;
import org.apache.logging.log4j.LogManager;

/**
 * A trained model that predicts from raw examples. It needs neither the training data nor the
 * model's code. An example that does not fit its {@link #schema} is a {@link UserException}. Any
 * thread; close it to free TensorFlow's memory.
 */
public final class TrainedModel implements AutoCloseable {
  private static final int BATCH_ROWS = 1024;
  private static final int BATCH_VALUES = 1 << 19;

  private final Schema schema;
  private final int width;
  private final InferenceSession session;
  private final ExampleEncoder encoder;
  private final Optional<Path> mapping;
  private final SchemaAnnotations annotations;
  private final Set<ProbabilityNote> notes = ConcurrentHashMap.newKeySet();
  private final Optional<UnpackedExport> unpacked;

  /** Set until the first prediction of a model with balanced probabilities. A vote shows none. */
  private final AtomicBoolean warnsOfBalance;

  TrainedModel(Schema schema, SchemaAnnotations annotations, InferenceGraph graph, float[] values) {
    this.schema = schema;
    this.width = Math.max(1, schema.shape().classes());
    this.session = new InferenceSession(graph, values, schema.shape());
    this.encoder = new ExampleEncoder(schema, annotations);
    this.mapping = Optional.empty();
    this.annotations = annotations;
    this.unpacked = Optional.empty();
    this.warnsOfBalance = new AtomicBoolean();
  }

  /** Takes a loaded model over, with the mapping that a site has saved beside it. */
  TrainedModel(TrainedModel loaded, Path dir, Optional<UnpackedExport> unpacked) {
    this.unpacked = unpacked;
    annotations = loaded.annotations;
    notes.addAll(loaded.notes);
    Stream.of(ProbabilityNote.values()).filter(note -> note.isIn(dir)).forEach(notes::add);
    schema = loaded.schema;
    width = loaded.width;
    session = loaded.session;
    encoder = loaded.encoder;
    warnsOfBalance = loaded.warnsOfBalance;
    mapping = Optional.of(dir.resolve(SiteData.MAPPING)).filter(Files::exists);
  }

  /**
   * Loads an export, or the latest checkpoint of a run's folder. An export may also lie in a zip
   * file system.
   *
   * @throws UserException if it is neither, or if the model may do more than compute
   */
  public static TrainedModel load(Path runOrExport) {
    return open(runOrExport, false);
  }

  /** Like {@link #load}, but the model may do more than compute, such as use files. */
  public static TrainedModel loadTrusted(Path runOrExport) {
    return open(runOrExport, true);
  }

  /**
   * Loads an export from the class path, such as the application's own jar.
   *
   * @param folder as {@link Class#getResource} of the owner takes it, like {@code /models/churn}
   */
  public static TrainedModel loadResource(Class<?> owner, String folder) {
    String prefix = folder.isEmpty() || folder.endsWith("/") ? folder : folder + "/";
    return UnpackedExport.load(
        "resource " + folder, file -> owner.getResourceAsStream(prefix + file), false);
  }

  private static TrainedModel open(Path dir, boolean trusted) {
    return dir.getFileSystem().equals(FileSystems.getDefault())
        ? new TrainedModel(ModelFiles.load(dir, trusted), dir, Optional.empty())
        : UnpackedExport.load(
            dir.toString(),
            file ->
                Files.exists(dir.resolve(file)) ? Files.newInputStream(dir.resolve(file)) : null,
            trusted);
  }

  /**
   * Writes an export, which appears complete or not at all. A model that was loaded from a run's
   * folder lacks the signature {@code raw}.
   *
   * @param dir a new folder in the default file system
   * @throws UserException if it exists, or cannot be written
   */
  public void save(Path dir) {
    if (!dir.getFileSystem().equals(FileSystems.getDefault())) {
      throw new UserException(
          dir + ": TensorFlow writes only ordinary folders; save to one, and pack that");
    }
    try {
      ModelExport.publish(dir, this::writeTo);
    } catch (UserException e) {
      throw new UserException(e.getMessage().replaceFirst("^--export-dir ", ""), e);
    }
  }

  private void writeTo(Path draft) throws IOException {
    session.writeTo(draft);
    ModelExport.writeSchema(draft, schema, annotations);
    for (ProbabilityNote note : notes) {
      note.write(draft);
    }
    if (mapping.isPresent()) {
      Files.copy(mapping.get(), draft.resolve(SiteData.MAPPING));
    }
  }

  /**
   * Sets whether the first prediction warns that the probabilities are balanced, and returns this.
   */
  TrainedModel markBalanced(boolean balanced) {
    warnsOfBalance.set(balanced);
    if (balanced) {
      notes.add(ProbabilityNote.BALANCED);
    }
    return this;
  }

  /** What the model takes, and what its answers mean. */
  public Schema schema() {
    return schema;
  }

  /**
   * Predicts one example, row-major: an array, pixels from 0 to 255, or the unscaled cells of a
   * table of numbers.
   */
  public Prediction predict(float... example) {
    return prediction(session.run(encoder.encode(example, List.of(example.length)), 1), 1);
  }

  /** Predicts many examples in batches, and returns the answers in their order. */
  public List<Prediction> predict(float[][] rows) {
    List<Prediction> answers = new ArrayList<>(rows.length);
    try (Examples examples = encoder.open(rows)) {
      stream(examples, answers::add);
    }
    return answers;
  }

  /**
   * Predicts one row of a table.
   *
   * @param row by column name: a {@link Number}, a {@link java.time.LocalDate}, a category, or null
   *     for a missing cell; other columns are ignored
   */
  public Prediction predict(Map<String, ?> row) {
    return prediction(session.run(encoder.encode(row), 1), 1);
  }

  /**
   * Streams the predictions for a table, a NumPy file, an image or a folder of images, in order.
   *
   * @return the number of examples
   */
  public long predict(Path input, Consumer<Prediction> each) {
    try (Examples examples = encoder.open(input, "", mapping)) {
      return stream(examples, each);
    }
  }

  /**
   * Streams the CSV that {@code garrison predict} writes.
   *
   * @param tableFormat as its option {@code --table}; empty to detect a table's format
   * @return the number of examples
   */
  public long writeCsv(Path input, String tableFormat, Appendable out) throws IOException {
    return writeCsv(input, tableFormat, List.of(), out);
  }

  /** The same with some columns of a table in front, as the option {@code --keep} names them. */
  public long writeCsv(Path input, String tableFormat, List<String> keep, Appendable out)
      throws IOException {
    return write(input, tableFormat, keep, new CsvWriter(out));
  }

  /** The same in any format. */
  @Internal
  public long write(Path input, String tableFormat, List<String> keep, TableWriter out)
      throws IOException {
    try (Examples examples = encoder.open(input, tableFormat, mapping)) {
      PredictionRows rows = new PredictionRows(schema.label(), examples, keep, out);
      long count = stream(examples, rows);
      rows.finish();
      return count;
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
  }

  /** One worker's model in an ensemble. */
  @Internal
  public static TrainedModel of(
      Schema schema, SchemaAnnotations annotations, InferenceGraph graph, float[] values) {
    return new TrainedModel(schema, annotations, graph, values);
  }

  /**
   * Streams each example's {@link Ballots#vote}. A site's own mapping is not used, since all models
   * read the same input.
   */
  @Internal
  public void votes(Path input, String tableFormat, DoubleConsumer each) {
    try (Examples examples = encoder.open(input, tableFormat)) {
      outputs(
          examples,
          (outputs, number) -> {
            if (outputs.length != width) {
              throw new UserException(InferenceSession.SEVERAL_TARGETS);
            }
            each.accept(Ballots.vote(schema.label(), outputs, 0));
          });
    }
  }

  private long stream(Examples examples, Consumer<Prediction> each) {
    return outputs(examples, (outputs, number) -> each.accept(prediction(outputs, number)));
  }

  /** Streams each example's outputs with its number, from 1 on. */
  private long outputs(Examples examples, ObjLongConsumer<float[]> each) {
    int features = schema.shape().features();
    int batch = Ints.constrainToRange(BATCH_VALUES / Math.max(features, width), 1, BATCH_ROWS);
    float[] inputs = new float[batch * features];
    long count = 0;
    int rows = batch;
    while (rows == batch) {
      rows = examples.read(inputs, batch);
      if (rows == 0) {
        break;
      }
      float[] outputs = session.run(inputs, rows);
      if (outputs.length == 0 || outputs.length % (rows * width) != 0) {
        throw new UserException(
            "the model's outputs are not those of schema.json; restore that file");
      }
      int length = outputs.length / rows;
      for (int row = 0; row < rows; row++) {
        each.accept(Arrays.copyOfRange(outputs, row * length, (row + 1) * length), ++count);
      }
    }
    return count;
  }

  private Prediction prediction(float[] outputs, long number) {
    if (warnsOfBalance.compareAndSet(true, false)) {
      LogManager.getLogger().warn(ProbabilityNote.BALANCED.text());
    }
    for (float output : outputs) {
      if (!Float.isFinite(output)) {
        throw new UserException(
            "example %d: the model answers %s; check that its values are like the training data's, and that the run did not diverge"
                .formatted(number, output));
      }
    }
    return new Prediction(schema.label(), outputs);
  }

  @Override
  public void close() {
    session.close();
    encoder.close();
    unpacked.ifPresent(UnpackedExport::close);
  }
}
