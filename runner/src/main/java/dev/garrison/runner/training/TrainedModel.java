package dev.garrison.runner.training;

import com.google.common.primitives.Ints;
import dev.garrison.core.UserException;
import dev.garrison.core.internal.Internal;
import dev.garrison.experiments.inference.internal.ExampleEncoder;
import dev.garrison.experiments.inference.internal.Examples;
import dev.garrison.experiments.inference.internal.InferenceGraph;
import dev.garrison.experiments.inference.internal.InferenceSession;
import dev.garrison.experiments.internal.calibration.ProbabilityNote;
import dev.garrison.experiments.internal.output.CsvWriter;
import dev.garrison.experiments.internal.output.TableWriter;
import dev.garrison.experiments.internal.sites.SiteData;
import dev.garrison.experiments.internal.tables.TypedRows;
import dev.garrison.experiments.schema.Schema;
import dev.garrison.experiments.schema.SchemaAnnotations;
import dev.garrison.runner.internal.vote.Ballots;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.DoubleConsumer;
import java.util.function.ObjLongConsumer;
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

  /** Set until the first prediction of a model with balanced probabilities. A vote shows none. */
  private final AtomicBoolean warnsOfBalance;

  TrainedModel(Schema schema, SchemaAnnotations annotations, InferenceGraph graph, float[] values) {
    this.schema = schema;
    this.width = Math.max(1, schema.shape().classes());
    this.session = new InferenceSession(graph, values, schema.shape());
    this.encoder = new ExampleEncoder(schema, annotations);
    this.mapping = Optional.empty();
    this.warnsOfBalance = new AtomicBoolean();
  }

  /** Takes a loaded model over, with the mapping that a site has saved beside it. */
  private TrainedModel(TrainedModel loaded, Path dir) {
    schema = loaded.schema;
    width = loaded.width;
    session = loaded.session;
    encoder = loaded.encoder;
    warnsOfBalance = loaded.warnsOfBalance;
    mapping = Optional.of(dir.resolve(SiteData.MAPPING)).filter(Files::exists);
  }

  /**
   * Loads an export, or the latest checkpoint of a run's folder.
   *
   * @throws UserException if it is neither, or if the model may do more than compute
   */
  public static TrainedModel load(Path runOrExport) {
    return new TrainedModel(ModelFiles.load(runOrExport, false), runOrExport);
  }

  /** Like {@link #load}, but the model may do more than compute, such as use files. */
  public static TrainedModel loadTrusted(Path runOrExport) {
    return new TrainedModel(ModelFiles.load(runOrExport, true), runOrExport);
  }

  /**
   * Sets whether the first prediction warns that the probabilities are balanced, and returns this.
   */
  TrainedModel markBalanced(boolean balanced) {
    warnsOfBalance.set(balanced);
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

  /** The same for a table that another program hands over. */
  @Internal
  public long predictRows(TypedRows rows, Consumer<Prediction> each) {
    try (Examples examples = encoder.open(rows)) {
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
      return stream(examples, new PredictionRows(schema.label(), examples, keep, out));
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
      outputs(examples, (outputs, number) -> each.accept(Ballots.vote(schema.label(), outputs, 0)));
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
      if (outputs.length != rows * width) {
        throw new UserException(
            "the model's outputs are not those of schema.json; restore that file");
      }
      for (int row = 0; row < rows; row++) {
        each.accept(Arrays.copyOfRange(outputs, row * width, (row + 1) * width), ++count);
      }
    }
    return count;
  }

  private Prediction prediction(float[] outputs, long number) {
    if (warnsOfBalance.compareAndSet(true, false)) {
      LogManager.getLogger().warn(ProbabilityNote.BALANCED.text());
    }
    float[] own = Arrays.copyOf(outputs, width);
    for (float output : own) {
      if (!Float.isFinite(output)) {
        throw new UserException(
            "example %d: the model answers %s; check that its values are like the training data's, and that the run did not diverge"
                .formatted(number, output));
      }
    }
    return new Prediction(schema.label(), own);
  }

  @Override
  public void close() {
    session.close();
    encoder.close();
  }
}
