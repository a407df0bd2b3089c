package dev.garrison.aggregators.kernels;

import static jdk.incubator.vector.VectorOperators.ASHR;
import static jdk.incubator.vector.VectorOperators.LSHR;
import static jdk.incubator.vector.VectorOperators.XOR;

import jdk.incubator.vector.DoubleVector;
import jdk.incubator.vector.FloatVector;
import jdk.incubator.vector.IntVector;
import jdk.incubator.vector.VectorOperators;
import jdk.incubator.vector.VectorSpecies;

/**
 * With {@code jdk.incubator.vector}; named only by reflection, so that its absence breaks nothing.
 *
 * <p>The 32 logical lanes are summed in strips of the machine's width, one strip after the other.
 *
 * <p>No method takes or returns a vector, which would be an object wherever the JIT chose not to
 * inline the call. That is why each loop spells out {@link Kernels#flip(int)}.
 */
final class VectorKernels implements Kernels {
  private static final VectorSpecies<Float> FLOATS = FloatVector.SPECIES_PREFERRED;
  private static final VectorSpecies<Integer> INTS = IntVector.SPECIES_PREFERRED;
  private static final VectorSpecies<Double> DOUBLES = DoubleVector.SPECIES_PREFERRED;
  private static final int WIDTH = FLOATS.length();
  private static final int WIDE_WIDTH = DOUBLES.length();

  private final Kernels scalar = new ScalarKernels();
  private final SignKernels signs = new VectorSignKernels();
  private final MatrixKernels matrices = new VectorMatrixKernels();
  private final TileKernels tiles = new VectorTileKernels();

  /** Whether this machine's vectors are of a width that is provided for. */
  VectorKernels() {
    if (WIDTH != 4 && WIDTH != 8 && WIDTH != 16) {
      throw new UnsupportedOperationException("vectors of " + FLOATS.vectorBitSize() + " bits");
    }
  }

  @Override
  public String name() {
    return "vector-" + FLOATS.vectorBitSize();
  }

  @Override
  public SignKernels signs() {
    return signs;
  }

  @Override
  public TileKernels tiles() {
    return tiles;
  }

  @Override
  public MatrixKernels matrices() {
    return matrices;
  }

  @Override
  public float clampAndProject(
      float[] x,
      float[] direction,
      int from,
      float[] low,
      float[] high,
      int boundsFrom,
      float[] out,
      int length,
      float[] scratch) {
    FloatVector zero = FloatVector.zero(FLOATS);
    for (int lane = 0; lane < LANES; lane += 2 * WIDTH) {
      FloatVector sum0 = zero;
      FloatVector sum1 = zero;
      // Java's min and max take several instructions each, to order NaN and the zeros
      for (int k = lane; k < length; k += LANES) {
        FloatVector x0 = FloatVector.fromArray(FLOATS, x, from + k);
        FloatVector low0 = FloatVector.fromArray(FLOATS, low, boundsFrom + k);
        FloatVector high0 = FloatVector.fromArray(FLOATS, high, boundsFrom + k);
        x0 = x0.blend(low0, x0.compare(VectorOperators.LT, low0));
        x0 = x0.blend(high0, high0.compare(VectorOperators.LT, x0));
        x0.intoArray(out, k);
        sum0 = x0.mul(FloatVector.fromArray(FLOATS, direction, from + k)).add(sum0);
        FloatVector x1 = FloatVector.fromArray(FLOATS, x, from + k + WIDTH);
        FloatVector low1 = FloatVector.fromArray(FLOATS, low, boundsFrom + k + WIDTH);
        FloatVector high1 = FloatVector.fromArray(FLOATS, high, boundsFrom + k + WIDTH);
        x1 = x1.blend(low1, x1.compare(VectorOperators.LT, low1));
        x1 = x1.blend(high1, high1.compare(VectorOperators.LT, x1));
        x1.intoArray(out, k + WIDTH);
        sum1 = x1.mul(FloatVector.fromArray(FLOATS, direction, from + k + WIDTH)).add(sum1);
      }
      sum0.intoArray(scratch, lane);
      sum1.intoArray(scratch, lane + WIDTH);
    }
    return Kernels.fold(scratch, 0);
  }

  @Override
  public float squaredDistance(
      float[] a, int aFrom, float[] b, int bFrom, int length, float[] scratch) {
    // Up to four strips at a time, so that no addition waits for the one before
    for (int lane = 0; lane < LANES; lane += 4 * WIDTH) {
      FloatVector sum0 = FloatVector.zero(FLOATS);
      FloatVector sum1 = sum0;
      FloatVector sum2 = sum0;
      FloatVector sum3 = sum0;
      for (int k = lane; k < length; k += LANES) {
        FloatVector off0 =
            FloatVector.fromArray(FLOATS, a, aFrom + k)
                .sub(FloatVector.fromArray(FLOATS, b, bFrom + k));
        sum0 = off0.mul(off0).add(sum0);
        FloatVector off1 =
            FloatVector.fromArray(FLOATS, a, aFrom + k + WIDTH)
                .sub(FloatVector.fromArray(FLOATS, b, bFrom + k + WIDTH));
        sum1 = off1.mul(off1).add(sum1);
        if (2 * WIDTH < LANES) {
          FloatVector off2 =
              FloatVector.fromArray(FLOATS, a, aFrom + k + 2 * WIDTH)
                  .sub(FloatVector.fromArray(FLOATS, b, bFrom + k + 2 * WIDTH));
          sum2 = off2.mul(off2).add(sum2);
          FloatVector off3 =
              FloatVector.fromArray(FLOATS, a, aFrom + k + 3 * WIDTH)
                  .sub(FloatVector.fromArray(FLOATS, b, bFrom + k + 3 * WIDTH));
          sum3 = off3.mul(off3).add(sum3);
        }
      }
      sum0.intoArray(scratch, lane);
      sum1.intoArray(scratch, lane + WIDTH);
      if (2 * WIDTH < LANES) {
        sum2.intoArray(scratch, lane + 2 * WIDTH);
        sum3.intoArray(scratch, lane + 3 * WIDTH);
      }
    }
    return Kernels.fold(scratch, 0);
  }

  @Override
  public void squaredDistances(
      float[] a0, float[] a1, float[] b0, float[] b1, int from, int length, float[] scratch) {
    // Two strips at a time: a vector straddles two cache lines, so one strip alone would fetch them
    // all
    FloatVector zero = FloatVector.zero(FLOATS);
    for (int lane = 0; lane < LANES; lane += 2 * WIDTH) {
      FloatVector sum00a = zero;
      FloatVector sum01a = zero;
      FloatVector sum10a = zero;
      FloatVector sum11a = zero;
      FloatVector sum00b = zero;
      FloatVector sum01b = zero;
      FloatVector sum10b = zero;
      FloatVector sum11b = zero;
      for (int i = from + lane; i < from + length; i += LANES) {
        FloatVector x0a = FloatVector.fromArray(FLOATS, a0, i);
        FloatVector x1a = FloatVector.fromArray(FLOATS, a1, i);
        FloatVector y0a = FloatVector.fromArray(FLOATS, b0, i);
        FloatVector y1a = FloatVector.fromArray(FLOATS, b1, i);
        FloatVector off00a = x0a.sub(y0a);
        sum00a = off00a.mul(off00a).add(sum00a);
        FloatVector off01a = x0a.sub(y1a);
        sum01a = off01a.mul(off01a).add(sum01a);
        FloatVector off10a = x1a.sub(y0a);
        sum10a = off10a.mul(off10a).add(sum10a);
        FloatVector off11a = x1a.sub(y1a);
        sum11a = off11a.mul(off11a).add(sum11a);
        FloatVector x0b = FloatVector.fromArray(FLOATS, a0, i + WIDTH);
        FloatVector x1b = FloatVector.fromArray(FLOATS, a1, i + WIDTH);
        FloatVector y0b = FloatVector.fromArray(FLOATS, b0, i + WIDTH);
        FloatVector y1b = FloatVector.fromArray(FLOATS, b1, i + WIDTH);
        FloatVector off00b = x0b.sub(y0b);
        sum00b = off00b.mul(off00b).add(sum00b);
        FloatVector off01b = x0b.sub(y1b);
        sum01b = off01b.mul(off01b).add(sum01b);
        FloatVector off10b = x1b.sub(y0b);
        sum10b = off10b.mul(off10b).add(sum10b);
        FloatVector off11b = x1b.sub(y1b);
        sum11b = off11b.mul(off11b).add(sum11b);
      }
      if (2 * WIDTH == LANES) {
        sum00a.add(sum00b).intoArray(scratch, 0);
        sum01a.add(sum01b).intoArray(scratch, LANES);
        sum10a.add(sum10b).intoArray(scratch, 2 * LANES);
        sum11a.add(sum11b).intoArray(scratch, 3 * LANES);
        for (int pair = 0; pair < 4; pair++) {
          scratch[pair] = foldHalved(scratch, pair * LANES);
        }
        return;
      }
      sum00a.intoArray(scratch, lane);
      sum00b.intoArray(scratch, lane + WIDTH);
      sum01a.intoArray(scratch, LANES + lane);
      sum01b.intoArray(scratch, LANES + lane + WIDTH);
      sum10a.intoArray(scratch, 2 * LANES + lane);
      sum10b.intoArray(scratch, 2 * LANES + lane + WIDTH);
      sum11a.intoArray(scratch, 3 * LANES + lane);
      sum11b.intoArray(scratch, 3 * LANES + lane + WIDTH);
    }
    for (int pair = 0; pair < 4; pair++) {
      scratch[pair] = Kernels.fold(scratch, pair * LANES);
    }
  }

  /** The rest of {@link Kernels#fold(float[], int)}, after the lanes' two halves were added. */
  private static float foldHalved(float[] x, int at) {
    return (four(x, at) + four(x, at + 2)) + (four(x, at + 1) + four(x, at + 3));
  }

  private static float four(float[] x, int at) {
    return (x[at] + x[at + 8]) + (x[at + 4] + x[at + 12]);
  }

  @Override
  public void products(
      double[] a0, double[] a1, double[] b0, double[] b1, int length, double[] scratch) {
    for (int lane = 0; lane < WIDE_LANES; lane += WIDE_WIDTH) {
      DoubleVector sum00 = DoubleVector.zero(DOUBLES);
      DoubleVector sum01 = sum00;
      DoubleVector sum10 = sum00;
      DoubleVector sum11 = sum00;
      for (int i = lane; i < length; i += WIDE_LANES) {
        DoubleVector x0 = DoubleVector.fromArray(DOUBLES, a0, i);
        DoubleVector x1 = DoubleVector.fromArray(DOUBLES, a1, i);
        DoubleVector y0 = DoubleVector.fromArray(DOUBLES, b0, i);
        DoubleVector y1 = DoubleVector.fromArray(DOUBLES, b1, i);
        sum00 = x0.mul(y0).add(sum00);
        sum01 = x0.mul(y1).add(sum01);
        sum10 = x1.mul(y0).add(sum10);
        sum11 = x1.mul(y1).add(sum11);
      }
      sum00.intoArray(scratch, lane);
      sum01.intoArray(scratch, WIDE_LANES + lane);
      sum10.intoArray(scratch, 2 * WIDE_LANES + lane);
      sum11.intoArray(scratch, 3 * WIDE_LANES + lane);
    }
    for (int pair = 0; pair < 4; pair++) {
      scratch[pair] = Kernels.fold(scratch, pair * WIDE_LANES);
    }
  }

  @Override
  public double squaredDistance(double[] a, double[] b, int length, double[] scratch) {
    for (int lane = 0; lane < WIDE_LANES; lane += WIDE_WIDTH) {
      DoubleVector sum = DoubleVector.zero(DOUBLES);
      for (int i = lane; i < length; i += WIDE_LANES) {
        DoubleVector off =
            DoubleVector.fromArray(DOUBLES, a, i).sub(DoubleVector.fromArray(DOUBLES, b, i));
        sum = off.mul(off).add(sum);
      }
      sum.intoArray(scratch, lane);
    }
    return Kernels.fold(scratch, 0);
  }

  @Override
  public void addToMomentum(float beta, float floor, float[] update, float[] momentum, int from) {
    int i = from;
    for (; i <= momentum.length - WIDTH; i += WIDTH) {
      FloatVector value =
          FloatVector.fromArray(FLOATS, momentum, i)
              .mul(beta)
              .add(FloatVector.fromArray(FLOATS, update, i).mul(1 - beta));
      value = value.blend(0f, value.abs().compare(VectorOperators.LT, floor));
      value.intoArray(momentum, i);
      value.intoArray(update, i);
    }
    scalar.addToMomentum(beta, floor, update, momentum, i);
  }

  @Override
  public void mix(float share, float[] a, float[] b, float floor, float[] out, int from) {
    int i = from;
    for (; i <= out.length - WIDTH; i += WIDTH) {
      FloatVector value =
          FloatVector.fromArray(FLOATS, a, i)
              .mul(share)
              .add(FloatVector.fromArray(FLOATS, b, i).mul(1 - share));
      value.blend(0f, value.abs().compare(VectorOperators.LT, floor)).intoArray(out, i);
    }
    scalar.mix(share, a, b, floor, out, i);
  }

  @Override
  public boolean allFinite(float[] a, int from, int to) {
    FloatVector zeros = FloatVector.zero(FLOATS);
    int i = from;
    for (; i <= to - 2 * WIDTH; i += 2 * WIDTH) {
      FloatVector x = FloatVector.fromArray(FLOATS, a, i);
      FloatVector y = FloatVector.fromArray(FLOATS, a, i + WIDTH);
      // 0 if both are finite, NaN otherwise
      zeros = x.sub(x).mul(y).add(zeros);
    }
    boolean finite = zeros.reduceLanes(VectorOperators.ADD) == 0;
    for (; i < to; i++) {
      finite &= Float.isFinite(a[i]);
    }
    return finite;
  }

  @Override
  public void add(float[] a, int from, float[] out, int at, int length) {
    int k = 0;
    for (; k <= length - WIDTH; k += WIDTH) {
      FloatVector.fromArray(FLOATS, out, at + k)
          .add(FloatVector.fromArray(FLOATS, a, from + k))
          .intoArray(out, at + k);
    }
    for (; k < length; k++) {
      out[at + k] += a[from + k];
    }
  }

  @Override
  public void add(
      float[] a, float[] b, float[] c, float[] d, int from, float[] out, int at, int length) {
    int k = 0;
    for (; k <= length - WIDTH; k += WIDTH) {
      int i = from + k;
      FloatVector.fromArray(FLOATS, out, at + k)
          .add(FloatVector.fromArray(FLOATS, a, i))
          .add(FloatVector.fromArray(FLOATS, b, i))
          .add(FloatVector.fromArray(FLOATS, c, i))
          .add(FloatVector.fromArray(FLOATS, d, i))
          .intoArray(out, at + k);
    }
    for (; k < length; k++) {
      int i = from + k;
      out[at + k] = out[at + k] + a[i] + b[i] + c[i] + d[i];
    }
  }

  @Override
  public void encode(float[] values, int from, int[] keys, int length) {
    int k = 0;
    for (; k <= length - WIDTH; k += WIDTH) {
      IntVector bits = FloatVector.fromArray(FLOATS, values, from + k).reinterpretAsInts();
      bits.lanewise(ASHR, 31).lanewise(LSHR, 1).lanewise(XOR, bits).intoArray(keys, k);
    }
    for (; k < length; k++) {
      keys[k] = Kernels.flip(Float.floatToRawIntBits(values[from + k]));
    }
  }

  @Override
  public void decode(int[] keys, float[] out, int at, int length) {
    int k = 0;
    for (; k <= length - WIDTH; k += WIDTH) {
      IntVector bits = IntVector.fromArray(INTS, keys, k);
      FloatVector value =
          bits.lanewise(ASHR, 31).lanewise(LSHR, 1).lanewise(XOR, bits).reinterpretAsFloats();
      value.intoArray(out, at + k);
    }
    for (; k < length; k++) {
      out[at + k] = Kernels.value(keys[k]);
    }
  }

  @Override
  public void addDecoded(int[] keys, float[] out, int at, int length) {
    int k = 0;
    for (; k <= length - WIDTH; k += WIDTH) {
      IntVector bits = IntVector.fromArray(INTS, keys, k);
      FloatVector value =
          bits.lanewise(ASHR, 31).lanewise(LSHR, 1).lanewise(XOR, bits).reinterpretAsFloats();
      FloatVector.fromArray(FLOATS, out, at + k).add(value).intoArray(out, at + k);
    }
    for (; k < length; k++) {
      out[at + k] += Kernels.value(keys[k]);
    }
  }

  @Override
  public void compareExchange(int[] low, int[] high, int[] lowTags, int[] highTags, int length) {
    for (int k = 0; k < length; k += WIDTH) {
      IntVector a = IntVector.fromArray(INTS, low, k);
      IntVector b = IntVector.fromArray(INTS, high, k);
      IntVector tagA = IntVector.fromArray(INTS, lowTags, k);
      IntVector tagB = IntVector.fromArray(INTS, highTags, k);
      a.min(b).intoArray(low, k);
      a.max(b).intoArray(high, k);
      tagA.blend(tagB, a.compare(VectorOperators.GT, b)).intoArray(lowTags, k);
      tagB.blend(tagA, a.compare(VectorOperators.GT, b)).intoArray(highTags, k);
    }
  }

  @Override
  public void keepNearer(float[] best, int[] candidates, float[] centre, int length) {
    int k = 0;
    for (; k <= length - WIDTH; k += WIDTH) {
      FloatVector kept = FloatVector.fromArray(FLOATS, best, k);
      IntVector bits = IntVector.fromArray(INTS, candidates, k);
      FloatVector candidate =
          bits.lanewise(ASHR, 31).lanewise(LSHR, 1).lanewise(XOR, bits).reinterpretAsFloats();
      FloatVector middle = FloatVector.fromArray(FLOATS, centre, k);
      kept.blend(candidate, candidate.sub(middle).compare(VectorOperators.LT, middle.sub(kept)))
          .intoArray(best, k);
    }
    for (; k < length; k++) {
      float candidate = Kernels.value(candidates[k]);
      if (candidate - centre[k] < centre[k] - best[k]) {
        best[k] = candidate;
      }
    }
  }

  @Override
  public void passMiddle(
      int[] keys,
      int[] weights,
      float[] end,
      float[] half,
      float[] lower,
      float[] upper,
      int length) {
    for (int k = 0; k < length; k += WIDTH) {
      IntVector bits = IntVector.fromArray(INTS, keys, k);
      FloatVector value =
          bits.lanewise(ASHR, 31).lanewise(LSHR, 1).lanewise(XOR, bits).reinterpretAsFloats();
      FloatVector begin = FloatVector.fromArray(FLOATS, end, k);
      FloatVector middle = FloatVector.fromArray(FLOATS, half, k);
      FloatVector.fromArray(FLOATS, lower, k)
          .blend(value, begin.compare(VectorOperators.LT, middle))
          .intoArray(lower, k);
      FloatVector.fromArray(FLOATS, upper, k)
          .blend(value, begin.compare(VectorOperators.LE, middle))
          .intoArray(upper, k);
      begin.add(IntVector.fromArray(INTS, weights, k).reinterpretAsFloats()).intoArray(end, k);
    }
  }

  @Override
  public void addInside(
      int[] keys, int[] weights, float[] end, float[] from, float[] to, float[] sum, int length) {
    for (int k = 0; k < length; k += WIDTH) {
      FloatVector begin = FloatVector.fromArray(FLOATS, end, k);
      FloatVector after = begin.add(IntVector.fromArray(INTS, weights, k).reinterpretAsFloats());
      after.intoArray(end, k);
      FloatVector inside =
          after
              .min(FloatVector.fromArray(FLOATS, to, k))
              .sub(begin.max(FloatVector.fromArray(FLOATS, from, k)))
              .max(0);
      IntVector bits = IntVector.fromArray(INTS, keys, k);
      FloatVector value =
          bits.lanewise(ASHR, 31).lanewise(LSHR, 1).lanewise(XOR, bits).reinterpretAsFloats();
      FloatVector.fromArray(FLOATS, sum, k).add(value.mul(inside)).intoArray(sum, k);
    }
  }
}
