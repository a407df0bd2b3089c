package dev.garrison.compare.triggers;

import com.google.common.primitives.Ints;
import dev.garrison.core.PluginSpec;
import dev.garrison.runner.config.TriggerFamily;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The triggers that are tried on images. */
final class ImageCandidates {
  private static final int SIDE = 5;
  private static final int PATCH_PLACES = 7;
  private static final int DOT_PLACES = 3;

  private ImageCandidates() {}

  /** An attack with each trigger of a family; none if the image has no room for them. */
  static List<PluginSpec> of(TriggerFamily family, int height, int width, PluginSpec attack) {
    int shorter = Math.min(height, width);
    int size = Ints.constrainToRange((shorter + 1) / 3, 1, SIDE);
    PluginSpec square = size == SIDE ? attack : attack.set("size", Integer.toString(size));
    List<PluginSpec> shapes = new ArrayList<>();
    if (family == TriggerFamily.BLEND) {
      Stream.of("0.2", "0.1", "0.05").forEach(opacity -> shapes.add(attack.set("blend", opacity)));
      return coloured(shapes, "chessboard", "horizontal", "vertical", "noise");
    } else if (family == TriggerFamily.PATCH) {
      shapes.addAll(placed(square, height - size, width - size, PATCH_PLACES));
    } else if (size > 1) {
      for (int spacing : evenly(2, Math.max(2, shorter / size), 4)) {
        int span = (size - 1) * spacing + 1;
        shapes.addAll(
            placed(
                square.set("spacing", Integer.toString(spacing)),
                height - span,
                width - span,
                DOT_PLACES));
      }
    }
    return coloured(shapes, "solid", "chessboard", "horizontal", "vertical", "noise");
  }

  static boolean isSolid(PluginSpec trigger) {
    return "solid".equals(trigger.args().get("pattern"));
  }

  private static List<PluginSpec> placed(PluginSpec square, int lastTop, int lastLeft, int count) {
    List<PluginSpec> all = new ArrayList<>();
    for (int top : evenly(0, lastTop, count)) {
      for (int left : evenly(0, lastLeft, count)) {
        all.add(square.set("top", Integer.toString(top)).set("left", Integer.toString(left)));
      }
    }
    return all;
  }

  private static int[] evenly(int first, int last, int count) {
    return IntStream.range(0, count)
        .map(k -> first + k * (last - first) / (count - 1))
        .distinct()
        .toArray();
  }

  private static List<PluginSpec> coloured(List<PluginSpec> shapes, String... patterns) {
    return shapes.stream()
        .flatMap(shape -> Stream.of(patterns).map(pattern -> shape.set("pattern", pattern)))
        .flatMap(trigger -> Stream.of(trigger, trigger.set("invert", "true")))
        .toList();
  }
}
