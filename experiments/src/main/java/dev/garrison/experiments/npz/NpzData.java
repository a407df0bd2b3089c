package dev.garrison.experiments.npz;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Streams;
import com.google.common.primitives.ImmutableIntArray;
import dev.garrison.core.ArrayLength;
import dev.garrison.core.UserException;
import dev.garrison.core.text.Escape;
import dev.garrison.data.splits.HeldOut;
import dev.garrison.experiments.datasets.CsvChoices;
import dev.garrison.experiments.datasets.Split;
import dev.garrison.experiments.formats.TestShare;
import dev.garrison.experiments.schema.Label;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/**
 * The examples of an .npz file with {@code x_train}, {@code y_train}, {@code x_test} and {@code
 * y_test}, or with only {@code x} and {@code y}, which are split.
 *
 * @param split the examples, unscaled
 * @param classes names by number; empty for a regression
 */
public record NpzData(Split split, ImmutableList<String> classes) {
  /** The most classes. */
  public static final int MAX_CLASSES = 100_000;

  private static final Logger LOG = LogManager.getLogger();

  /**
   * Reads a file whose examples may have several targets.
   *
   * @param targets their shape, as {@code 12x12}, or {@code any}
   */
  public static NpzData load(
      Path file,
      CsvChoices.Task task,
      OptionalInt classes,
      Optional<String> targets,
      TestShare share) {
    if (task == CsvChoices.Task.REGRESSION && classes.isPresent()) {
      throw new UserException("npz: task:regression has no classes; leave one of the two out");
    } else if (targets.isPresent()) {
      return load(file, share, (x, y) -> TargetArrays.read(y, targets.get(), task, classes), false);
    }
    return load(
        file,
        share,
        (x, y) -> {
          NpzLabels labels = checkPositions(x, y, NpzLabels.read(y, task, classes));
          if (classes.isEmpty()) {
            labels
                .emptyClass()
                .ifPresent(name ->
                    LOG.warn(
                        "npz: no example has the class {}, but the model gets an output for it; number the classes from 0 without gaps, or confirm with classes:{}",
                        name,
                        labels.classes().size()));
          }
          return labels;
        },
        task == CsvChoices.Task.AUTO && classes.isEmpty());
  }

  /** Reads a file whose targets a schema describes. It may lack classes. */
  public static NpzData load(Path file, Label label) {
    return described(
        file,
        label,
        NpzLabels::among,
        y -> NpzLabels.read(y, CsvChoices.Task.REGRESSION, OptionalInt.empty()),
        parts -> {});
  }

  /** The same, but it marks the examples with a non-finite value or an unknown class. */
  public static NpzData loadMarking(Path file, Label label, BitSet train, BitSet test) {
    return described(
        file,
        label,
        PrivateLabels::among,
        PrivateLabels::values,
        parts -> {
          parts.train().markUnusableIn(train);
          parts.test().ifPresent(array -> array.markUnusableIn(test));
        });
  }

  private static NpzData described(
      Path file,
      Label label,
      BiFunction<ImmutableList<String>, NpzParts, NpzLabels> among,
      Function<NpzParts, NpzLabels> values,
      Consumer<NpzParts> prepare) {
    return load(
        file,
        TestShare.DEFAULTS,
        (x, y) -> {
          prepare.accept(x);
          prepare.accept(y);
          return checkPositions(
              x,
              y,
              label instanceof Label.Classes classes
                  ? among.apply(classes.names(), y)
                  : values.apply(y));
        },
        false);
  }

  private static NpzData load(
      Path file,
      TestShare share,
      BiFunction<NpzParts, NpzParts, NpzLabels> reader,
      boolean guessed) {
    try (NpzFile npz = NpzFile.open(file)) {
      NpzParts x = NpzParts.open(npz, "x");
      NpzParts y = NpzParts.open(npz, "y");
      NpyArray yTrain = y.train();
      Streams.forEachPair(x.stream(), y.stream(), NpzData::checkRows);
      checkAlike(x);
      checkAlike(y);
      checkMemory(
          file,
          x.stream().mapToLong(array -> values(array) * NpzDataset.bytesPerValue(array)).sum()
              + y.stream().mapToLong(NpzData::values).sum() * Float.BYTES);
      NpzLabels labels = reader.apply(x, y);
      Split split = split(file, x, labels, share);
      warnOfUntrainedClasses(split, labels);
      List<String> endings = NpzParts.endings(npz);
      if (guessed) {
        LOG.info("npz: y{} is read as {}", endings.get(0), meaning(yTrain, labels));
      }
      List<String> unused =
          npz.names().stream()
              .filter(name -> !name.matches("(?i)[xy](" + String.join("|", endings) + ")"))
              .toList();
      if (!unused.isEmpty()) {
        LOG.info("npz: arrays that are not used: {}", Escape.excerpt(String.join(", ", unused)));
      }
      return new NpzData(split, labels.classes());
    }
  }

  private static NpzLabels checkPositions(NpzParts x, NpzParts y, NpzLabels labels) {
    int positions = x.train().rowShape().get(0);
    if (labels.perExample() > 1 && labels.perExample() != positions) {
      throw y.train()
          .error(
              "has %d values per example; expected one, a one-hot row, or a class for each of the %d positions of x_train"
                  .formatted(labels.perExample(), positions));
    }
    return labels;
  }

  private static Split split(Path file, NpzParts x, NpzLabels labels, TestShare share) {
    NpzDataset first = new NpzDataset(x.train(), labels, 0);
    if (x.test().isPresent()) {
      share.refuseFor(file);
      return new Split(
          first, new NpzDataset(x.test().get(), labels, first.size()), Optional.of(file));
    } else if (first.size() < 2) {
      throw x.train().error("has one example, but training and tests need one each; add some");
    }
    HeldOut division = HeldOut.atRandom(first.size(), share.value(), share.seed());
    LOG.info(
        "npz: there is no x_test, so {} of {} examples are held out for tests",
        division.held().length,
        first.size());
    return new Split(
        new SomeRows(first, ImmutableIntArray.copyOf(division.kept()), labels.classes()),
        new SomeRows(first, ImmutableIntArray.copyOf(division.held()), labels.classes()),
        Optional.of(file));
  }

  private static void warnOfUntrainedClasses(Split split, NpzLabels labels) {
    if (labels.classes().isEmpty() || labels.perExample() > 1) {
      return;
    }
    BitSet untrained = new BitSet();
    IntStream.range(0, split.test().size())
        .forEach(k -> untrained.set((int) split.test().target(k)));
    IntStream.range(0, split.train().size())
        .forEach(k -> untrained.clear((int) split.train().target(k)));
    if (!untrained.isEmpty()) {
      LOG.warn(
          "npz: test examples have classes that no training example has, such as \"{}\"; check that both spell them alike",
          Escape.excerpt(labels.classes().get(untrained.nextSetBit(0))));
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

  private static void checkAlike(NpzParts parts) {
    NpyArray train = parts.train();
    NpyArray test = parts.test().orElse(train);
    if (!train.rowShape().equals(test.rowShape())) {
      throw test.error(
          "expected examples of shape %s, as for training, got %s"
              .formatted(train.rowShape(), test.rowShape()));
    }
    if (parts.stream().mapToLong(NpzData::values).sum() > ArrayLength.MOST) {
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
