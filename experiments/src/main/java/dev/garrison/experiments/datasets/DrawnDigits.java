package dev.garrison.experiments.datasets;

import com.google.common.base.Suppliers;
import com.google.common.collect.ImmutableList;
import dev.garrison.core.DataShape;
import dev.garrison.core.Seed;
import dev.garrison.experiments.Dataset;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Ten digits as 28×28 grey images, drawn on the spot: 10,000 to train on and 2,000 to test, each
 * digit equally often, the same images on every machine and in every run. Image i shows the digit i
 * mod 10. A linear model does not get them all; a small convolutional net nearly does.
 */
public final class DrawnDigits {
  private static final Seed SEED = new Seed(20_240_517);
  private static final int DIGITS = 10;
  private static final int TRAIN = 10_000;
  private static final int TEST = 2_000;
  private static final int CHUNK = 250;

  /** Immutable, 9 MB, and a second to draw: the runs of a sweep share it. */
  private static final Supplier<Split> SHARED = Suppliers.memoize(DrawnDigits::draw);

  private DrawnDigits() {}

  /** The same as {@link #draw}, drawn once in a process. */
  public static Split shared() {
    return SHARED.get();
  }

  /** Draws them, on as many threads as the common pool has. */
  public static Split draw() {
    ImmutableList<ImmutableList<Outline>> outlines = DigitOutlines.all();
    return new Split(
        draw(outlines, SEED.derive("train"), TRAIN), draw(outlines, SEED.derive("test"), TEST));
  }

  private static Dataset draw(
      ImmutableList<ImmutableList<Outline>> outlines, Seed seed, int images) {
    int features = DigitPen.SIDE * DigitPen.SIDE;
    byte[] pixels = new byte[images * features];
    byte[] labels = new byte[images];
    IntStream.range(0, images / CHUNK)
        .parallel()
        .forEach(chunk -> {
          DigitPen pen = new DigitPen();
          for (int i = chunk * CHUNK; i < (chunk + 1) * CHUNK; i++) {
            int digit = i % DIGITS;
            SplittableRandom random = seed.derive("image", i).random();
            pen.draw(outlines.get(digit), random, pixels, i * features);
            labels[i] = (byte) digit;
          }
        });
    ImmutableList<Integer> input = ImmutableList.of(DigitPen.SIDE, DigitPen.SIDE, 1);
    return new ImageDataset(new DataShape(input, DIGITS), pixels, labels);
  }
}
