package dev.garrison.experiments.python;

import com.google.common.collect.Iterables;
import com.google.common.primitives.Floats;
import com.google.common.primitives.Ints;
import dev.garrison.aggregators.python.PythonCaller;
import dev.garrison.aggregators.python.PythonConnection;
import dev.garrison.experiments.formats.InputRange;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The real inputs of a Python program's examples, if each is one array of real numbers. Python's
 * {@code array_triggers.py} is the other end. Any thread.
 *
 * @param dimensions of an example, with an image's channels last
 * @param ranges over the training examples: of each channel of an image, or else of each input
 */
public record PythonArrays(List<Integer> dimensions, List<InputRange> ranges) {
  private record Answer(Optional<PythonArrays> arrays) {}

  /** Empty for other inputs, such as tokens. The first call reads all training examples. */
  public static Optional<PythonArrays> find() {
    return PythonCaller.current().ofTask(Answer.class, python -> new Answer(ask(python))).arrays();
  }

  private static Optional<PythonArrays> ask(PythonConnection python) throws IOException {
    python.writeText("arrays");
    python.flush();
    List<Integer> dimensions = Ints.asList(python.readInts());
    if (dimensions.isEmpty()) {
      return Optional.empty();
    }
    int count = Iterables.getLast(dimensions);
    float[][] rows = new float[4][count];
    python.readRows(rows);
    return Optional.of(
        new PythonArrays(
            dimensions,
            IntStream.range(0, count)
                .mapToObj(k -> new InputRange(rows[0][k], rows[1][k], rows[2][k], rows[3][k]))
                .toList()));
  }

  /** Hands a trigger to Python, and returns the number that asks for it in a batch. */
  public int register(Map<Integer, Float> values, float opacity) {
    return PythonCaller.current()
        .call(python -> {
          python.writeText("trigger");
          python.writeList(Ints.toArray(values.keySet()));
          python.writeRows(Floats.toArray(values.values()), new float[] {opacity});
          return python.readInt();
        });
  }
}
