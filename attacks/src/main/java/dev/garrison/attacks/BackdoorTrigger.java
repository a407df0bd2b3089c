package dev.garrison.attacks;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.base.Splitter;
import dev.garrison.core.Batch;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The inputs that a backdoor overwrites.
 *
 * @param parts values by their index in an example; a distributed trigger has several parts
 */
record BackdoorTrigger(List<Map<Integer, Float>> parts) {
  private static final int MAXIMUM_PARTS = 4;
  private static final int SIDE = 5;
  private static final int MARGIN = 2;

  /**
   * The data's own trigger, or else a white square near the lower right corner, or four bars in the
   * upper left one.
   */
  static BackdoorTrigger pixels(InputEncoding data, boolean distributed) {
    Optional<Map<Integer, Float>> supplied = data.trigger();
    if (supplied.isPresent()) {
      checkArgument(!distributed, "a function's trigger has no parts; leave distributed out");
      return new BackdoorTrigger(List.of(supplied.get()));
    }
    List<Integer> shape = data.shape().input();
    checkArgument(
        shape.size() == 2 || shape.size() == 3,
        "the examples are not images; name a trigger and a class, as in columns:(a,b=5),target:yes");
    Canvas image = new Canvas(shape.get(0), shape.get(1), data.white());
    return new BackdoorTrigger(
        distributed
            ? List.of(
                image.box(0, 0, 1, 4),
                image.box(0, 6, 1, 4),
                image.box(3, 0, 1, 4),
                image.box(3, 6, 1, 4))
            : List.of(
                image.box(image.height - MARGIN - SIDE, image.width - MARGIN - SIDE, SIDE, SIDE)));
  }

  /** The white square at another place of an image. */
  static BackdoorTrigger square(InputEncoding data, int top, int left) {
    checkArgument(
        data.trigger().isEmpty(), "a function's trigger has no place; leave top and left out");
    List<Integer> shape = data.shape().input();
    checkArgument(
        top <= shape.get(0) - SIDE && left <= shape.get(1) - SIDE,
        "the square leaves the image; give at most top:%s,left:%s",
        shape.get(0) - SIDE,
        shape.get(1) - SIDE);
    return new BackdoorTrigger(
        List.of(new Canvas(shape.get(0), shape.get(1), data.white()).box(top, left, SIDE, SIDE)));
  }

  /** Cells given as {@code a,b=5}. If distributed, they are dealt to up to four parts in turn. */
  static BackdoorTrigger cells(InputEncoding data, String columns, boolean distributed) {
    List<String> cells = Splitter.on(',').splitToList(columns);
    checkArgument(
        !distributed || cells.size() > 1, "one column cannot be distributed; name more columns");
    int count = distributed ? MAXIMUM_PARTS : 1;
    List<Map<Integer, Float>> parts = new ArrayList<>();
    Set<String> named = new HashSet<>();
    for (int k = 0; k < cells.size(); k++) {
      List<String> cell = Splitter.on('=').limit(2).trimResults().splitToList(cells.get(k));
      checkArgument(named.add(cell.get(0)), "columns has \"%s\" twice; name it once", cell.get(0));
      if (k < count) {
        parts.add(new HashMap<>());
      }
      Optional<String> value = cell.stream().skip(1).findFirst();
      parts.get(k % count).putAll(data.cell(cell.get(0), value));
    }
    return new BackdoorTrigger(parts);
  }

  /** The part that an attacker trains with. */
  BackdoorTrigger partOf(Attacker attacker) {
    checkArgument(
        attacker.count() == 0 || attacker.count() >= parts.size(),
        "the distributed trigger has %s parts and needs as many attackers, got %s",
        parts.size(),
        attacker.count());
    return new BackdoorTrigger(List.of(parts.get(attacker.rank() % parts.size())));
  }

  void stamp(Batch batch, int slot) {
    int offset = slot * batch.shape().features();
    parts.forEach(part -> part.forEach((index, value) -> batch.inputs()[offset + index] = value));
  }

  private static final class Canvas {
    final int height;
    final int width;
    final float[] white;

    Canvas(int height, int width, float[] white) {
      this.height = height;
      this.width = width;
      this.white = white;
    }

    Map<Integer, Float> box(int top, int left, int rows, int columns) {
      checkArgument(
          top >= 0 && left >= 0 && top + rows <= height && left + columns <= width,
          "images of %s x %s pixels are too small for the trigger; name inputs by their index in columns",
          height,
          width);
      Map<Integer, Float> inputs = new HashMap<>();
      for (int row = top; row < top + rows; row++) {
        for (int k = 0; k < columns * white.length; k++) {
          inputs.put((row * width + left) * white.length + k, white[k % white.length]);
        }
      }
      return inputs;
    }
  }
}
