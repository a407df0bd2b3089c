package dev.garrison.runner.training;

import com.google.common.primitives.Floats;
import com.google.common.primitives.Ints;
import dev.garrison.core.UserException;
import dev.garrison.core.files.FileDigests;
import dev.garrison.core.marks.Internal;
import dev.garrison.data.output.CsvWriter;
import dev.garrison.data.output.TableWriter;
import dev.garrison.data.tables.TableReader;
import dev.garrison.experiments.ModelExport;
import dev.garrison.experiments.ProbabilityNote;
import dev.garrison.experiments.formats.DataFormat;
import dev.garrison.experiments.inference.ExampleEncoder;
import dev.garrison.experiments.inference.Examples;
import dev.garrison.experiments.inference.InferenceGraph;
import dev.garrison.experiments.inference.InferenceSession;
import dev.garrison.experiments.schema.Schema;
import dev.garrison.experiments.schema.SchemaAnnotations;
import dev.garrison.experiments.sites.SiteData;
import dev.garrison.results.votes.Ballots;
import dev.garrison.runner.stored.FallbackFile;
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
import java.util.stream.Stream;
import org.apache.logging.log4j.LogManager;

/**
 * A trained model that predicts from raw examples. It needs neither the training data nor the
 * model's code. An example that does not fit its {@link #schema} is a {@link UserException}. Any
 * thread; close it to free TensorFlow's memory.
 *
 * <p>If the short form chose columns of text by itself, an example without them is answered, with a
 * warning, by a second model that was trained without text.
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
  private final Optional<FallbackModel> fallback;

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
    this.fallback = Optional.empty();
    this.warnsOfBalance = new AtomicBoolean();
  }

  /** Takes a loaded model over, with the mapping that a site has saved beside it. */
  TrainedModel(
      TrainedModel loaded,
      Path dir,
      Optional<UnpackedExport> unpacked,
      Optional<FallbackModel> fallback) {
    this.fallback = fallback;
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
   * Loads an export, or the model that the run in a folder scored. An export may also lie in a zip
   * file system.
   *
   * @throws UserException if it is neither or is damaged, or if the model may do more than compute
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
        ? ModelFiles.loadWhole(dir, trusted, Optional.empty())
        : UnpackedExport.load(
            dir.toString(),
            file ->
                Files.exists(dir.resolve(file)) ? Files.newInputStream(dir.resolve(file)) : null,
            trusted);
  }

  /**
   * Writes an export, which appears complete or not at all.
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
    if (fallback.isPresent()) {
      fallback.get().saveIn(draft);
    }
    FileDigests.recordAll(draft);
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

  SchemaAnnotations annotations() {
    return annotations;
  }

  /**
   * Predicts one example, row-major: an array, pixels from 0 to 255, or the unscaled cells of a
   * table of numbers.
   */
  public Prediction predict(float... example) {
    if (fallback.isPresent()) {
      return fallback.get().withWarning().predict(example);
    }
    return prediction(session.run(encoder.encode(example, List.of(example.length)), 1), 1);
  }

  /** Predicts many examples in batches, and returns the answers in their order. */
  public List<Prediction> predict(float[][] rows) {
    if (fallback.isPresent()) {
      return fallback.get().withWarning().predict(rows);
    }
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
    if (fallback.isPresent() && fallback.get().textless().answers(row)) {
      return fallback.get().withWarning().predict(row);
    }
    return prediction(session.run(encoder.encode(row), 1), 1);
  }

  /**
   * Streams the predictions for a table, a NumPy file, an image or a folder of images, in order.
   *
   * @return the number of examples
   */
  public long predict(Path input, Consumer<Prediction> each) {
    Input opened = openInput(input, "", mapping);
    try (Examples examples = opened.examples()) {
      return opened.model().stream(examples, each);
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
    Input opened = openInput(input, tableFormat, mapping);
    try (Examples examples = opened.examples()) {
      PredictionRows rows = new PredictionRows(opened.model().schema.label(), examples, keep, out);
      long count = opened.model().stream(examples, rows);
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
    Input opened = openInput(input, tableFormat, Optional.empty());
    try (Examples examples = opened.examples()) {
      if (!opened.model().equals(this) && !fallback.orElseThrow().hasSameOutputs(schema.label())) {
        throw new UserException(
            "its model without text has another task; name its subfolder " + FallbackFile.FOLDER);
      }
      opened
          .model()
          .outputs(
              examples,
              (model, outputs, number) -> {
                if (outputs.length != width) {
                  throw new UserException(InferenceSession.SEVERAL_TARGETS);
                }
                each.accept(Ballots.vote(model.schema.label(), outputs, 0));
              });
    }
  }

  /** Examples, and the model for which they are encoded. */
  private record Input(TrainedModel model, Examples examples) {}

  private Input openInput(Path input, String tableFormat, Optional<Path> saved) {
    if (fallback.isEmpty() || !Files.exists(input)) {
      return new Input(this, encoder.open(input, tableFormat, saved));
    } else if (!DataFormat.of(input).hasColumns()) {
      return fallback.get().withWarning().openInput(input, tableFormat, saved);
    }
    TableReader table =
        TableReader.open(input, schema, annotations, tableFormat, saved, fallback.get().textless());
    return new Input(
        table.lacksText() ? fallback.get().model() : this, ExampleEncoder.rowsOf(table));
  }

  private long stream(Examples examples, Consumer<Prediction> each) {
    return outputs(
        examples, (model, outputs, number) -> each.accept(model.prediction(outputs, number)));
  }

  @FunctionalInterface
  private interface OutputConsumer {
    /**
     * Takes the model that answered an example, its outputs, and the example's number from 1 on.
     */
    void accept(TrainedModel model, float[] outputs, long number);
  }

  private long outputs(Examples examples, OutputConsumer each) {
    int features = schema.shape().features();
    int batch = Ints.constrainToRange(BATCH_VALUES / Math.max(features, width), 1, BATCH_ROWS);
    float[] inputs = new float[batch * features];
    long count = 0;
    int rows = batch;
    while (rows == batch) {
      rows = examples.read(inputs, batch);
      float[][] outputs = run(inputs, rows);
      Map<Integer, float[]> textless = examples.takeTextlessRows();
      TrainedModel other = fallback.map(FallbackModel::model).orElse(this);
      float[][] otherOutputs =
          other.run(Floats.concat(textless.values().toArray(float[][]::new)), textless.size());
      int nextOther = 0;
      for (int row = 0; row < rows; row++) {
        if (textless.containsKey(row)) {
          each.accept(other, otherOutputs[nextOther++], ++count);
        } else {
          each.accept(this, outputs[row], ++count);
        }
      }
    }
    return count;
  }

  /** Returns the outputs of each row of a batch. */
  private float[][] run(float[] inputs, int rows) {
    float[][] byRow = new float[rows][];
    if (rows > 0) {
      float[] outputs = session.run(inputs, rows);
      if (outputs.length == 0 || outputs.length % (rows * width) != 0) {
        throw new UserException(
            "the model's outputs are not those of schema.json; restore that file");
      }
      int length = outputs.length / rows;
      Arrays.setAll(byRow, row -> Arrays.copyOfRange(outputs, row * length, (row + 1) * length));
    }
    return byRow;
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
    fallback.ifPresent(FallbackModel::close);
    unpacked.ifPresent(UnpackedExport::close);
  }
}
