package dev.garrison.experiments.npz;

import com.google.common.collect.ImmutableList;
import com.google.common.primitives.Floats;
import dev.garrison.core.text.Escape;
import java.util.HashMap;
import java.util.Map;
import org.apache.logging.log4j.LogManager;

/**
 * Reads labels under a privacy budget: each by its own value, since one example can change the
 * whole array's type. An example without a valid label is marked.
 */
final class PrivateLabels {
  private PrivateLabels() {}

  /** Reads names, numbers or one-hot rows. */
  static NpzLabels among(ImmutableList<String> classes, NpzParts parts) {
    int width = parts.train().rowSize();
    if (width > 1 && width != classes.size()) {
      throw parts
          .train()
          .error(
              "has %d values per example; expected one, or a one-hot row of the schema's %d classes"
                  .formatted(width, classes.size()));
    }
    Map<String, Integer> numbers = new HashMap<>();
    for (int k = 0; k < classes.size(); k++) {
      Integer twin = numbers.putIfAbsent(key(classes.get(k)), k);
      if (twin != null && width == 1) {
        LogManager.getLogger()
            .warn(
                "npz: under a privacy budget, the class {} counts as {}; if they differ, rename one",
                Escape.excerpt(classes.get(k)),
                Escape.excerpt(classes.get(twin)));
      }
    }
    float[] values = new float[parts.rows()];
    float[] cells = new float[width];
    for (int row = 0; row < values.length; row++) {
      NpyArray array = parts.of(row);
      Integer number;
      if (width == 1 && array.type().isText()) {
        number = numbers.get(key(array.readText()));
      } else {
        array.read(cells, 0);
        number =
            width == 1
                ? numbers.get(key(Float.toString(cells[0])))
                : NpzLabels.oneHot(cells, width).map(hot -> (int) hot[0]).orElse(null);
      }
      if (number == null) {
        array.reject(array.error("has an example of no class"));
      } else {
        values[row] = number.floatValue();
      }
    }
    return new NpzLabels(values, 1, classes);
  }

  /** Reads real values, also from an array that one word has made text. */
  static NpzLabels values(NpzParts parts) {
    if (parts.train().rowSize() > 1) {
      throw parts.train().error("expected one target per example, got " + parts.train().rowShape());
    }
    float[] values = new float[parts.rows()];
    for (int row = 0; row < values.length; row++) {
      NpyArray array = parts.of(row);
      if (!array.type().isText()) {
        array.read(values, row);
        continue;
      }
      Float value = Floats.tryParse(key(array.readText()));
      if (value == null || !Float.isFinite(value)) {
        array.reject(array.error("has a target that is no number"));
      } else {
        values[row] = value;
      }
    }
    return new NpzLabels(values, 1, ImmutableList.of());
  }

  private static String key(String name) {
    String text = name.equals("True") ? "1" : name.equals("False") ? "0" : name;
    return text.matches("[-+]?\\d+(\\.\\d*)?([eE][-+]?\\d+)?")
        ? Float.toString(Float.parseFloat(text) + 0f)
        : text;
  }
}
