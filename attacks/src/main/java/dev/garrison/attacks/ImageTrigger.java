package dev.garrison.attacks;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.hash.Hashing;
import dev.garrison.core.Arg;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;

/**
 * A backdoor's trigger on images: a square of pixels, which are adjacent or spaced as dots, or a
 * pattern that is blended into the whole image. Without any argument, the attack takes its default.
 */
public record ImageTrigger(
    @Arg(
            name = "top",
            min = 0,
            help = "first row of the square, with left; near the lower right corner when not given")
        OptionalInt top,
    @Arg(name = "left", min = 0, help = "first column of the square, with top") OptionalInt left,
    @Arg(name = "size", min = 1, help = "pixels on each side of the square; 5 when not given")
        OptionalInt size,
    @Arg(
            name = "spacing",
            min = 1,
            help = "distance between the square's pixels, which makes dots; 1 when not given")
        OptionalInt spacing,
    @Arg(
            name = "blend",
            min = 0,
            max = 1,
            help = "opacity of a pattern over the whole image, in place of the square")
        OptionalDouble blend,
    @Arg(
            name = "pattern",
            help =
                "which pixels are white, the others being black; solid, or chessboard for a blend, when not given")
        Optional<Pattern> pattern,
    @Arg(name = "invert", value = "false", help = "swap the pattern's black and white")
        boolean invert) {
  static final ImageTrigger DEFAULT = at(OptionalInt.empty(), OptionalInt.empty());

  private static final int SIDE = 5;
  private static final int MARGIN = 2;

  /** Which of a trigger's pixels are white, counted from 0 at its upper left one. */
  public enum Pattern {
    /** All. */
    SOLID,
    /** Those whose row and column have an odd sum. */
    CHESSBOARD,
    /** Odd rows. */
    HORIZONTAL,
    /** Odd columns. */
    VERTICAL,
    /** A fixed pseudorandom half, which differs between the channels. */
    NOISE;

    private boolean isWhite(int row, int column, int channel) {
      return switch (this) {
        case SOLID -> true;
        case CHESSBOARD -> (row + column) % 2 == 1;
        case HORIZONTAL -> row % 2 == 1;
        case VERTICAL -> column % 2 == 1;
        case NOISE ->
            Hashing.murmur3_32_fixed()
                    .newHasher()
                    .putInt(row)
                    .putInt(column)
                    .putInt(channel)
                    .hash()
                    .asInt()
                < 0;
      };
    }
  }

  /** Refuses arguments that contradict each other. */
  public ImageTrigger {
    checkArgument(
        top.isPresent() == left.isPresent(),
        "the square needs both top and left; give the other too");
    checkArgument(
        blend.isEmpty() || (top.isEmpty() && size.isEmpty() && spacing.isEmpty()),
        "a blend covers the whole image; leave top, left, size and spacing out");
    checkArgument(blend.orElse(1) > 0, "blend:0 changes no pixel; raise it");
  }

  static ImageTrigger at(OptionalInt top, OptionalInt left) {
    return new ImageTrigger(
        top,
        left,
        OptionalInt.empty(),
        OptionalInt.empty(),
        OptionalDouble.empty(),
        Optional.empty(),
        false);
  }

  /**
   * The pattern's values by their index in an image, whose channels come last.
   *
   * @param black a value for each channel, like {@code white}
   * @throws IllegalArgumentException if the square does not fit
   */
  public Map<Integer, Float> pixels(int height, int width, float[] black, float[] white) {
    boolean whole = blend.isPresent();
    int step = spacing.orElse(1);
    int rows = whole ? height : size.orElse(SIDE);
    int columns = whole ? width : rows;
    int origin = whole ? 0 : origin(height, width, (rows - 1L) * step + 1);
    Pattern drawn = pattern.orElse(whole ? Pattern.CHESSBOARD : Pattern.SOLID);
    Map<Integer, Float> inputs = new HashMap<>();
    for (int row = 0; row < rows; row++) {
      for (int column = 0; column < columns; column++) {
        int pixel = origin + step * (row * width + column);
        for (int channel = 0; channel < white.length; channel++) {
          inputs.put(
              pixel * white.length + channel,
              drawn.isWhite(row, column, channel) == invert ? black[channel] : white[channel]);
        }
      }
    }
    return inputs;
  }

  /** The index of the upper left pixel of a square that spans so many rows. */
  private int origin(int height, int width, long span) {
    checkArgument(
        span + (top.isEmpty() ? MARGIN : 0) <= Math.min(height, width),
        "images of %s x %s pixels are too small for the trigger; lower its size or spacing, or name inputs by their index in columns",
        height,
        width);
    int lastTop = height - (int) span;
    int lastLeft = width - (int) span;
    checkArgument(
        top.orElse(0) <= lastTop && left.orElse(0) <= lastLeft,
        "the square leaves the image; give at most top:%s,left:%s",
        lastTop,
        lastLeft);
    return top.orElse(lastTop - MARGIN) * width + left.orElse(lastLeft - MARGIN);
  }
}
