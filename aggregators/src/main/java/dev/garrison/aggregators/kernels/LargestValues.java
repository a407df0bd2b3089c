package dev.garrison.aggregators.kernels;

import static dev.garrison.aggregators.kernels.Kernels.LANES;
import static dev.garrison.aggregators.kernels.TileKernels.MARKED;

import dev.garrison.core.ParameterRanges.Span;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.IntConsumer;

/**
 * Finds the entries of greatest absolute value, by radix selection. In a long vector, a sample
 * first narrows the search to a few percent of the entries. The sample changes no result: if it
 * misleads, the vector is read four times instead of once. The same holds if many entries of the
 * deciding size are equal and not zero. Any thread; scratch of d/8 floats.
 */
public final class LargestValues {
  private static final int BITS = 11;
  private static final int SAMPLE = 4096;

  /** From this many entries on, a sample pays. */
  private static final int MANY = 8 * SAMPLE;

  private static final int NAN = Float.floatToIntBits(Float.NaN);
  private static final Spares<LargestValues> SPARES = new Spares<>(LargestValues::new);

  private final int[] counts = new int[1 << BITS];
  private final int[] marks = new int[LANES];
  private final float[] end = new float[MARKED];
  private float[] some = {};

  /**
   * The k largest are all above this size, and the first {@code ties} of it. A size is the bits of
   * an absolute value.
   */
  record Cut(int size, int ties) {}

  private LargestValues() {}

  /**
   * Reports the k largest entries by rising index. Ties: the lower index. NaN is larger than any
   * number.
   *
   * @param k from 0 to the vector's length
   */
  public static void find(float[] values, int k, IntConsumer index) {
    Cut cut = cut(values, first(values.length), k);
    int left = cut.ties;
    for (int c = 0; c < values.length; c++) {
      int size = size(values[c]);
      if (size > cut.size || (size == cut.size && left-- > 0)) {
        index.accept(c);
      }
    }
  }

  /** The cut among the entries of these spans. */
  static Cut cut(float[] values, List<Span> spans, int k) {
    if (k == 0) {
      return new Cut(Integer.MAX_VALUE, 0);
    }
    return SPARES.lend(search ->
        search
            .bySample(values, spans, k)
            .orElseGet(() -> search.between(values, spans, k, 0, NAN)));
  }

  /** The cut if a sample leads to it; for tests. */
  static Optional<Cut> sampledCut(float[] values, int k) {
    return new LargestValues().bySample(values, first(values.length), k);
  }

  /** Returns empty if there are few entries, or the cut is not where the sample says. */
  private Optional<Cut> bySample(float[] values, List<Span> spans, int k) {
    int entries = entries(spans);
    if (entries < MANY) {
      return Optional.empty();
    }
    if (some.length < entries / 8 + SAMPLE) {
      some = new float[entries / 8 + SAMPLE];
    }
    sample(values, spans, entries);
    double expected = (double) k / entries * SAMPLE;
    double margin = 3 * Math.sqrt(expected * (1 - expected / SAMPLE)) + 2;
    int upper = (int) (expected - margin);
    int lower = (int) (expected + margin);
    int high = upper < 1 ? NAN : between(some, first(SAMPLE), upper, 0, NAN).size;
    int low = lower > SAMPLE ? 0 : between(some, first(SAMPLE), lower, 0, NAN).size;
    // The kernel sees the raw bits of a NaN, which may be above or below the usual ones
    return low == NAN
        ? Optional.empty()
        : inBracket(values, spans, k, low, high == NAN ? Integer.MAX_VALUE : high);
  }

  /** One entry of each stretch, at a place that no matrix's width is in step with. */
  private void sample(float[] values, List<Span> spans, int entries) {
    int stretch = entries / SAMPLE;
    int taken = 0;
    int before = 0;
    for (Span span : spans) {
      for (; taken < SAMPLE; taken++) {
        long start = (long) taken * entries / SAMPLE;
        int place =
            (int) (start + ((Integer.toUnsignedLong(taken * 0x9e37_79b9) * stretch) >>> 32));
        if (place - before >= span.to() - span.from()) {
          break;
        }
        some[taken] = values[span.from() + place - before];
      }
      before += span.to() - span.from();
    }
  }

  /** Collects the entries with low &lt; size ≤ high, and looks for the cut among them. */
  private Optional<Cut> inBracket(float[] values, List<Span> spans, int k, int low, int high) {
    TileKernels kernels = Vectors.kernels().tiles();
    int left = k;
    int count = 0;
    for (Span span : spans) {
      for (int from = span.from(), length; from < span.to(); from += length) {
        length = Math.min(MARKED, span.to() - from);
        if (count > some.length - MARKED) {
          return Optional.empty();
        }
        boolean whole = length == MARKED;
        if (!whole) {
          // Zeros are above no size
          System.arraycopy(values, from, end, 0, length);
          Arrays.fill(end, length, MARKED, 0);
        }
        float[] source = whole ? values : end;
        int at = whole ? from : 0;
        left -= kernels.mark(source, at, low, high, marks);
        count = collect(source, at, count);
      }
    }
    if (left > count) {
      // Gradients have many zeros, which are too many to collect
      return low == 0 ? Optional.of(new Cut(0, left - count)) : Optional.empty();
    }
    return left < 1
        ? Optional.empty()
        : Optional.of(between(some, first(count), left, low + 1, Math.min(high, NAN)));
  }

  /** Appends the marked entries, in any order, and returns the new count. */
  private int collect(float[] values, int from, int count) {
    int next = count;
    for (int lane = 0; lane < LANES; lane += 2) {
      long both = (long) marks[lane + 1] << Integer.SIZE | Integer.toUnsignedLong(marks[lane]);
      for (; both != 0; both &= both - 1) {
        int bit = Long.numberOfTrailingZeros(both);
        some[next++] = values[from + (bit & 31) * LANES + lane + (bit >> 5)];
      }
    }
    return next;
  }

  /** The cut among the entries whose sizes are from {@code minimum} to {@code maximum}. */
  private Cut between(float[] values, List<Span> spans, int k, int minimum, int maximum) {
    int low = minimum;
    int range = maximum - minimum;
    int left = k;
    while (range > 0) {
      int shift = Math.max(0, Integer.SIZE - Integer.numberOfLeadingZeros(range) - BITS);
      Arrays.fill(counts, 0);
      for (Span span : spans) {
        count(values, span.from(), span.to(), low, range, shift, counts);
      }
      int digit = range >>> shift;
      while (counts[digit] < left) {
        left -= counts[digit--];
      }
      low += digit << shift;
      range = Math.min(range - (digit << shift), (1 << shift) - 1);
    }
    return new Cut(low, left);
  }

  private static void count(
      float[] values, int from, int to, int low, int range, int shift, int[] counts) {
    for (int c = from; c < to; c++) {
      int offset = size(values[c]) - low;
      if ((offset | (range - offset)) >= 0) {
        counts[offset >>> shift]++;
      }
    }
  }

  static int entries(List<Span> spans) {
    return spans.stream().mapToInt(span -> span.to() - span.from()).sum();
  }

  private static List<Span> first(int count) {
    return List.of(new Span(0, count, true));
  }

  static int size(float value) {
    return Float.floatToIntBits(value) & Integer.MAX_VALUE;
  }
}
