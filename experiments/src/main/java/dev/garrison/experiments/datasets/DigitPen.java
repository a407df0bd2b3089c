package dev.garrison.experiments.datasets;

import com.google.common.collect.ImmutableList;
import dev.garrison.data.statistics.Draws;
import java.util.Arrays;
import java.util.SplittableRandom;

/**
 * Draws outlines as grey images: warped, sheared, rotated, scaled and shifted at random, with a pen
 * of random width and ink, on noisy paper. Each image follows from the outline and the generator
 * alone, to the bit on every machine: arithmetic, square roots and {@code StrictMath} only. Keeps
 * buffers; one thread.
 */
final class DigitPen {
  /** Height and width of an image, in pixels. */
  static final int SIDE = 28;

  private static final int PIECES = 8;
  private static final double HALF_HEIGHT = 8.6;

  private final float[] squaredDistance = new float[SIDE * SIDE];
  private final double[] controls = new double[8];

  // The transformation of the image at hand: x, y in the outline become column, row.
  private double xx;
  private double xy;
  private double yx;
  private double yy;
  private double shiftX;
  private double shiftY;
  private double bend;
  private double lean;
  private double slack;
  private double reach;

  /**
   * @param ways one of these is chosen
   * @param pixels written from {@code offset} on, {@code SIDE * SIDE} bytes
   */
  void draw(ImmutableList<Outline> ways, SplittableRandom random, byte[] pixels, int offset) {
    Outline outline = ways.get((int) (ways.size() * Draws.uniform(random)));
    chooseTransformation(random);
    double radius = between(random, 0.55, 1.75);
    reach = radius + 0.5;
    Arrays.fill(squaredDistance, Float.MAX_VALUE);
    for (ImmutableList<Double> stroke : outline.strokes()) {
      drawStroke(stroke, random);
    }
    double ink = between(random, 0.55, 1);
    double noise = between(random, 0, 0.16);
    for (int p = 0; p < squaredDistance.length; p++) {
      double covered = 0;
      if (squaredDistance[p] < reach * reach) {
        covered = Math.min(1, reach - Math.sqrt(squaredDistance[p]));
      }
      double value = ink * covered + noise * bell(random.nextLong());
      pixels[offset + p] = (byte) (int) (255 * Math.max(0, Math.min(1, value)) + 0.5);
    }
  }

  private void chooseTransformation(SplittableRandom random) {
    double angle = 0.32 * centred(random);
    double shear = 0.32 * centred(random);
    double scale = HALF_HEIGHT * between(random, 0.72, 1.1);
    double width = scale * between(random, 0.75, 1.2);
    double sin = StrictMath.sin(angle);
    double cos = StrictMath.cos(angle);
    xx = width * cos;
    xy = shear * width * cos - scale * sin;
    yx = width * sin;
    yy = shear * width * sin + scale * cos;
    double middle = (SIDE - 1) / 2.0;
    shiftX = middle + 2.8 * centred(random);
    shiftY = middle + 2.8 * centred(random);
    bend = 0.2 * centred(random);
    lean = 0.2 * centred(random);
    slack = between(random, 0.02, 0.1);
  }

  private void drawStroke(ImmutableList<Double> stroke, SplittableRandom random) {
    controls[6] = stroke.get(0) + slack * centred(random);
    controls[7] = stroke.get(1) + slack * centred(random);
    for (int from = 2; from < stroke.size(); from += 6) {
      controls[0] = controls[6];
      controls[1] = controls[7];
      for (int i = 0; i < 6; i++) {
        controls[2 + i] = stroke.get(from + i) + slack * centred(random);
      }
      drawCurve();
    }
  }

  private void drawCurve() {
    double lastColumn = column(controls[0], controls[1]);
    double lastRow = row(controls[0], controls[1]);
    for (int piece = 1; piece <= PIECES; piece++) {
      double t = piece / (double) PIECES;
      double x = bezier(0, t);
      double y = bezier(1, t);
      double column = column(x, y);
      double row = row(x, y);
      drawSegment(lastColumn, lastRow, column, row);
      lastColumn = column;
      lastRow = row;
    }
  }

  private double bezier(int axis, double t) {
    double u = 1 - t;
    return u * u * u * controls[axis]
        + 3 * u * u * t * controls[2 + axis]
        + 3 * u * t * t * controls[4 + axis]
        + t * t * t * controls[6 + axis];
  }

  private double column(double x, double y) {
    return shiftX + xx * (x + bend * y * y) + xy * (y + lean * x * y);
  }

  private double row(double x, double y) {
    return shiftY + yx * (x + bend * y * y) + yy * (y + lean * x * y);
  }

  /** Lowers the distances of the pixels that the pen can reach from a straight piece. */
  private void drawSegment(double ax, double ay, double bx, double by) {
    int left = Math.max(0, (int) Math.ceil(Math.min(ax, bx) - reach));
    int right = Math.min(SIDE - 1, (int) Math.floor(Math.max(ax, bx) + reach));
    int top = Math.max(0, (int) Math.ceil(Math.min(ay, by) - reach));
    int bottom = Math.min(SIDE - 1, (int) Math.floor(Math.max(ay, by) + reach));
    double dx = bx - ax;
    double dy = by - ay;
    double length = dx * dx + dy * dy;
    double inverse = length > 0 ? 1 / length : 0;
    for (int row = top; row <= bottom; row++) {
      for (int column = left; column <= right; column++) {
        double t = ((column - ax) * dx + (row - ay) * dy) * inverse;
        t = Math.max(0, Math.min(1, t));
        double px = column - ax - t * dx;
        double py = row - ay - t * dy;
        int p = row * SIDE + column;
        squaredDistance[p] = Math.min(squaredDistance[p], (float) (px * px + py * py));
      }
    }
  }

  private static double between(SplittableRandom random, double low, double high) {
    return low + (high - low) * Draws.uniform(random);
  }

  /** In (−1, 1), more often near 0. */
  private static double centred(SplittableRandom random) {
    return Draws.uniform(random) + Draws.uniform(random) - 1;
  }

  /** Four 16-bit uniform numbers added up: nearly Gaussian, mean 0, variance 1. */
  private static double bell(long bits) {
    long sum = (bits & 0xffff) + (bits >>> 16 & 0xffff) + (bits >>> 32 & 0xffff) + (bits >>> 48);
    // Each has variance 65536² / 12, four of them 65536² / 3.
    return (sum - 2 * 65535) * (1.7320508075688772 / 65536);
  }
}
