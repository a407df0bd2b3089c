package dev.garrison.experiments.internal.npz;

import com.google.common.collect.ImmutableList;
import dev.garrison.core.ArrayLength;
import dev.garrison.core.UserException;
import dev.garrison.core.internal.Escape;
import dev.garrison.experiments.datasets.CsvChoices;
import dev.garrison.experiments.datasets.Split;
import dev.garrison.experiments.schema.Label;
import dev.garrison.experiments.schema.Scaling;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.BiFunction;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/**
 * The examples of an .npz file with {@code x_train}, {@code y_train}, {@code x_test} and {@code
 * y_test}.
 *
 * @param split the examples, unscaled
 * @param classes names by number; empty for a regression
 */
public record NpzData(Split split, ImmutableList<String> classes) {
  /** The most classes. */
  public static final int MAX_CLASSES = 100_000;

  private static final Logger LOG = LogManager.getLogger();

  /**
   * Reads a file. Shapes and sizes are checked before any value is read.
   *
   * @param classes their number, if the user gave it
   * @throws UserException naming the file and the array
   */
  public static NpzData load(Path file, CsvChoices.Task task, OptionalInt classes) {
    if (task == CsvChoices.Task.REGRESSION && classes.isPresent()) {
      throw new UserException("npz: task:regression has no classes; leave one of the two out");
    }
    return load(
        file,
        (train, test) -> NpzLabels.read(train, test, task, classes),
        task == CsvChoices.Task.AUTO && classes.isEmpty());
  }

  /** Reads a file whose targets a schema describes. It may lack classes. */
  public static NpzData load(Path file, Label label) {
    if (label instanceof Label.Classes classes) {
      return load(file, (train, test) -> NpzLabels.among(classes.names(), train, test), false);
    } else if (!((Label.Value) label).scaling().equals(Scaling.NONE)) {
      throw new UserException(
          file
              + ": the schema scales its targets, and arrays are read as they are; use data that it describes");
    }
    return load(file, CsvChoices.Task.REGRESSION, OptionalInt.empty());
  }

  private static NpzData load(
      Path file, BiFunction<NpyArray, NpyArray, NpzLabels> reader, boolean guessed) {
    try (NpzFile npz = NpzFile.open(file)) {
      NpyArray xTrain = npz.array("x_train");
      NpyArray yTrain = npz.array("y_train");
      NpyArray xTest = npz.array("x_test");
      NpyArray yTest = npz.array("y_test");
      checkRows(xTrain, yTrain);
      checkRows(xTest, yTest);
      checkAlike(xTrain, xTest);
      checkAlike(yTrain, yTest);
      checkMemory(
          file,
          values(xTrain) * NpzDataset.bytesPerValue(xTrain)
              + values(xTest) * NpzDataset.bytesPerValue(xTest)
              + (values(yTrain) + values(yTest)) * Float.BYTES);
      NpzLabels labels = reader.apply(yTrain, yTest);
      if (labels.perExample() > 1 && labels.perExample() != xTrain.rowShape().get(0)) {
        throw yTrain.error(
            "has %d values per example; expected one, a one-hot row, or a class for each of the %d positions of x_train"
                .formatted(labels.perExample(), xTrain.rowShape().get(0)));
      }
      Split split =
          new Split(
              new NpzDataset(xTrain, labels, 0),
              new NpzDataset(xTest, labels, xTrain.rows()),
              Optional.of(file));
      if (guessed) {
        LOG.info("npz: y_train is read as {}", meaning(yTrain, labels));
      }
      List<String> unused =
          npz.names().stream().filter(name -> !name.matches("(?i)[xy]_(train|test)")).toList();
      if (!unused.isEmpty()) {
        LOG.info("npz: arrays that are not used: {}", Escape.excerpt(String.join(", ", unused)));
      }
      return new NpzData(split, labels.classes());
    }
  }

  private static String meaning(NpyArray y, NpzLabels labels) {
    if (labels.classes().isEmpty()) {
      return "real values; task:classification changes that";
    }
    String classes = labels.classes().size() + " classes";
    if (y.rowSize() > 1) {
      return classes + (labels.perExample() > 1 ? ", one at each position" : ", one-hot");
    }
    return y.type().isText() ? classes : classes + "; task:regression or classes:N changes that";
  }

  private static void checkRows(NpyArray x, NpyArray y) {
    if (x.rows() != y.rows()) {
      throw y.error(
          "has %d examples, but its inputs have %d; examples go along the first axis"
              .formatted(y.rows(), x.rows()));
    }
  }

  private static void checkAlike(NpyArray train, NpyArray test) {
    if (!train.rowShape().equals(test.rowShape())) {
      throw test.error(
          "expected examples of shape %s, as for training, got %s"
              .formatted(train.rowShape(), test.rowShape()));
    }
    if (values(train) + values(test) > ArrayLength.MOST) {
      throw train.error(
          "with the test examples it has more values than the limit of %d; use fewer examples"
              .formatted(ArrayLength.MOST));
    }
  }

  private static void checkMemory(Path file, long bytes) {
    long heap = Runtime.getRuntime().maxMemory();
    if (bytes > heap) {
      throw new UserException(
          "%s: needs %d MiB of memory, but Java has %d; set GARRISON_JAVA_OPTS=-Xmx%dg"
              .formatted(file, bytes >> 20, heap >> 20, (bytes >> 29) + 1));
    }
  }

  private static long values(NpyArray array) {
    return (long) array.rows() * array.rowSize();
  }
}
