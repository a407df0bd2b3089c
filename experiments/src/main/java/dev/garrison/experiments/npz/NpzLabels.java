package dev.garrison.experiments.npz;

import com.google.common.collect.ImmutableList;
import dev.garrison.core.text.Escape;
import dev.garrison.experiments.datasets.CsvChoices;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * The targets that {@code y_train} and {@code y_test} stand for.
 *
 * @param values those of the training examples, then those of the test examples
 * @param perExample 1, or the positions of a sequence
 * @param classes names by number; empty for a regression
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
record NpzLabels(float[] values, int perExample, ImmutableList<String> classes) {
  private static final int FEW = 20;
  private static final int EXAMPLES_PER_CLASS = 5;

  /** From here on, different integers can become the same float. */
  private static final int EXACT = 1 << 24;

  /**
   * Reads arrays with rows of one size.
   *
   * @param count of the classes, if the user gave it
   */
  static NpzLabels read(NpzParts parts, CsvChoices.Task task, OptionalInt count) {
    NpyArray train = parts.train();
    NpyArray test = parts.test().orElse(train);
    int width = train.rowSize();
    boolean text = train.type().isText();
    boolean regression = task == CsvChoices.Task.REGRESSION;
    if (text != test.type().isText()) {
      throw test.error("expected %s, as in y_train".formatted(text ? "text" : "numbers"));
    } else if (width > 1 && (text || regression || train.rowShape().get(0) != width)) {
      throw train.error("expected one target per example, got " + train.rowShape());
    } else if (text && (regression || count.isPresent())) {
      throw train.error("holds names of classes; leave the arguments task and classes out");
    } else if (text) {
      return named(parts);
    }
    float[] values = readAll(parts);
    if (regression) {
      return new NpzLabels(values, 1, ImmutableList.of());
    }
    Optional<float[]> hot =
        width > 1 && count.orElse(width) == width ? oneHot(values, width) : Optional.empty();
    return hot.isPresent()
        ? new NpzLabels(hot.get(), 1, numbers(train, width))
        : numeric(
            train,
            values,
            task == CsvChoices.Task.CLASSIFICATION || count.isPresent() || width > 1,
            count);
  }

  static float[] readAll(NpzParts parts) {
    int width = parts.train().rowSize();
    float[] values = new float[parts.rows() * width];
    for (int row = 0; row < values.length / width; row++) {
      parts.of(row).read(values, row * width);
    }
    return values;
  }

  /** Reads names, whole numbers or one-hot rows, each of which must be one of some classes. */
  static NpzLabels among(ImmutableList<String> classes, NpzParts parts) {
    if (parts.train().rowSize() > 1) {
      NpzLabels numbered =
          read(parts, CsvChoices.Task.CLASSIFICATION, OptionalInt.of(classes.size()));
      return new NpzLabels(numbered.values(), numbered.perExample(), classes);
    }
    Map<String, Integer> numbers = new HashMap<>();
    IntStream.range(0, classes.size()).forEach(k -> numbers.putIfAbsent(classes.get(k), k));
    float[] values = new float[parts.rows()];
    for (int row = 0; row < values.length; row++) {
      NpyArray array = parts.of(row);
      String name = array.type().isText() ? array.readText() : readNumber(array);
      if (!numbers.containsKey(name)) {
        array.reject(
            array.error(
                "\"%s\" is not a class of the schema; correct or remove its examples"
                    .formatted(Escape.excerpt(name))));
      }
      values[row] = numbers.getOrDefault(name, 0).floatValue();
    }
    return new NpzLabels(values, 1, classes);
  }

  /** The first class that no example has. Empty for sequences, which seldom use every token. */
  Optional<String> emptyClass() {
    if (classes.isEmpty() || perExample > 1) {
      return Optional.empty();
    }
    BitSet seen = new BitSet();
    for (float value : values) {
      seen.set((int) value);
    }
    return classes.stream().skip(seen.nextClearBit(0)).findFirst();
  }

  static String readNumber(NpyArray array) {
    float[] value = new float[1];
    array.read(value, 0);
    return value[0] == Math.rint(value[0])
        ? Long.toString((long) value[0])
        : Float.toString(value[0]);
  }

  static NpzLabels numeric(NpyArray train, float[] values, boolean classify, OptionalInt count) {
    int width = train.rowSize();
    // Bit v + EXACT stands for the value v
    BitSet seen = new BitSet();
    for (float value : values) {
      if (value == Math.rint(value) && Math.abs(value) < EXACT) {
        seen.set((int) value + EXACT);
      } else if (classify) {
        throw train
            .error("expected class numbers here and in y_test, got " + value)
            .withRemedy(
                "number the classes from 0; several real targets need a model for them, as from Keras");
      } else {
        return new NpzLabels(values, 1, ImmutableList.of());
      }
    }
    int[] distinct = seen.stream().map(bit -> bit - EXACT).toArray();
    int least = distinct[0];
    int greatest = distinct[distinct.length - 1];
    if (count.isPresent() || width > 1) {
      int classes = count.orElse(greatest + 1);
      if (least < 0 || greatest >= classes) {
        throw train.error(
            "expected classes 0 to %d here and in y_test, got %d to %d"
                .formatted(classes - 1, least, greatest));
      }
      return new NpzLabels(values, width, numbers(train, classes));
    }
    boolean fromZero = least >= 0 && greatest < 2 * distinct.length;
    if (!classify
        && distinct.length > FEW
        && !(fromZero && least <= 1 && distinct.length <= values.length / EXAMPLES_PER_CLASS)) {
      return new NpzLabels(values, 1, ImmutableList.of());
    }
    checkCount(train, distinct.length);
    if (fromZero) {
      // An imported model's output k is class k, also if some class has no example
      return new NpzLabels(values, 1, numbers(train, greatest + 1));
    }
    for (int k = 0; k < values.length; k++) {
      values[k] = (float) Arrays.binarySearch(distinct, (int) values[k]);
    }
    return new NpzLabels(values, 1, names(IntStream.of(distinct)));
  }

  private static NpzLabels named(NpzParts parts) {
    Map<String, String> seen = new TreeMap<>();
    String[] labels = new String[parts.rows()];
    for (int row = 0; row < labels.length && seen.size() <= NpzData.MAX_CLASSES; row++) {
      labels[row] = seen.computeIfAbsent(parts.of(row).readText(), name -> name);
    }
    checkCount(parts.train(), seen.size());
    ImmutableList<String> classes = ImmutableList.copyOf(seen.keySet());
    float[] values = new float[labels.length];
    for (int row = 0; row < labels.length; row++) {
      values[row] = (float) Collections.binarySearch(classes, labels[row]);
    }
    return new NpzLabels(values, 1, classes);
  }

  /** Where each row has its 1; empty unless all rows are one-hot. */
  static Optional<float[]> oneHot(float[] values, int width) {
    float[] classes = new float[values.length / width];
    int found = 0;
    for (int k = 0; k < values.length; k++) {
      if (values[k] == 1 && k / width == found) {
        classes[found++] = (float) (k % width);
      } else if (values[k] != 0) {
        return Optional.empty();
      }
    }
    return found == classes.length ? Optional.of(classes) : Optional.empty();
  }

  static ImmutableList<String> numbers(NpyArray train, int count) {
    checkCount(train, count);
    return names(IntStream.range(0, count));
  }

  private static ImmutableList<String> names(IntStream numbers) {
    return numbers.mapToObj(Integer::toString).collect(ImmutableList.toImmutableList());
  }

  private static void checkCount(NpyArray train, int count) {
    if (count < 2) {
      throw train.error("has only one class; add examples of another, or give classes:N");
    } else if (count > NpzData.MAX_CLASSES) {
      throw train.error(
          "has more classes than the limit of %d; for real values, give task:regression"
              .formatted(NpzData.MAX_CLASSES));
    }
  }
}
