package dev.garrison.experiments.npz;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableList;
import com.google.common.math.IntMath;
import dev.garrison.core.UserException;
import dev.garrison.core.text.Escape;
import dev.garrison.experiments.datasets.CsvChoices;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** Reads an array of targets per example: a mask, several labels, or several values. */
final class TargetArrays {
  private TargetArrays() {}

  /**
   * Axes of size 1 do not count, and classes may be one-hot along a further, last axis.
   *
   * @param shape as {@code 12x12}, or {@code any}
   */
  static NpzLabels read(NpzParts parts, String shape, CsvChoices.Task task, OptionalInt classes) {
    Predicate<List<Integer>> fits = fitting(shape);
    NpyArray train = parts.train();
    if (parts.stream().anyMatch(array -> array.type().isText())) {
      throw train.error("expected numbers here and in y_test; number the classes from 0");
    }
    float[] values = NpzLabels.readAll(parts);
    List<Integer> sizes = train.rowShape();
    int last = sizes.get(sizes.size() - 1);
    if (sizes.size() > 1
        && classes.orElse(0) == last
        && fits.test(sizes.subList(0, sizes.size() - 1))) {
      Optional<float[]> hot = NpzLabels.oneHot(values, last);
      if (hot.isPresent()) {
        return new NpzLabels(hot.get(), train.rowSize() / last, NpzLabels.numbers(train, last));
      }
    }
    if (!fits.test(sizes)) {
      throw train
          .error("expected %s targets per example, got the shape %s".formatted(shape, sizes))
          .withRemedy(
              classes.isPresent()
                  ? "give a class number or a one-hot row for each of the model's answers"
                  : "give y the shape of the model's output");
    } else if (classes.isPresent() || task == CsvChoices.Task.CLASSIFICATION) {
      return NpzLabels.numeric(train, values, true, classes);
    }
    boolean binary =
        task == CsvChoices.Task.AUTO
            && IntStream.range(0, values.length).allMatch(k -> values[k] == 0 || values[k] == 1);
    if (task == CsvChoices.Task.AUTO
        && IntStream.range(0, values.length).anyMatch(k -> Math.abs(values[k]) > 1)) {
      throw train
          .error("expected labels or probabilities of at most 1, here and in y_test")
          .withRemedy("divide masks and pixels by 255, or give task:regression");
    }
    return new NpzLabels(
        values, train.rowSize(), binary ? NpzLabels.numbers(train, 2) : ImmutableList.of());
  }

  private static Predicate<List<Integer>> fitting(String shape) {
    if (shape.equals("any")) {
      return sizes -> true;
    } else if (!shape.matches("\\d{1,9}(x\\d{1,9}){0,31}")) {
      throw new UserException(
          "npz: targets: expected sizes like 12x12, or any, got \"%s\""
              .formatted(Escape.excerpt(shape)));
    }
    List<Integer> axes =
        longAxes(Splitter.on('x').splitToStream(shape).map(Integer::valueOf).toList());
    int count = axes.stream().reduce(1, IntMath::saturatedMultiply);
    // Either side may be flat, but a transposed mask has the right count and the wrong order
    return sizes ->
        longAxes(sizes).equals(axes)
            || (Math.min(axes.size(), longAxes(sizes).size()) == 1
                && sizes.stream().reduce(1, IntMath::saturatedMultiply) == count);
  }

  private static List<Integer> longAxes(List<Integer> sizes) {
    return sizes.stream().filter(size -> size != 1).toList();
  }
}
