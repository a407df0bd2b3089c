package dev.garrison.aggregators;

import dev.garrison.aggregators.kernels.ColumnBlocks;
import dev.garrison.aggregators.kernels.RowNorms;
import dev.garrison.aggregators.kernels.SharedArrays;
import dev.garrison.aggregators.kernels.Vectors;
import dev.garrison.aggregators.space.OwnRows;
import dev.garrison.aggregators.space.Row;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The rows of one step with the longer ones scaled down to a norm. Rows that are not finite stay as
 * they are. Scaled rows are this object's own, valid until the next step; one thread at a time.
 *
 * <p>Where the same proposals come again with {@link Proposals#changesOnly}, only the changing row
 * is measured and scaled again. The result passes that promise on while the threshold stays.
 */
final class ClippedRows {
  private Proposals proposals;
  private double[] norms = {};
  private float[][] own = {};
  private final OwnRows onDevice = new OwnRows();

  /** The array that may have changed when {@link #proposals} come again. */
  private Optional<float[]> changing = Optional.empty();

  /** The last result for those proposals, if it can serve again. */
  private Optional<Kept> kept = Optional.empty();

  /**
   * @param neverScaled whether the changing row was within the threshold every time
   */
  private record Kept(Proposals clipped, double threshold, boolean neverScaled) {}

  /** Measures the rows of a step. */
  void measure(Proposals step) {
    Optional<float[]> promised = step.change().map(Proposals.Change::row);
    if (step == proposals && changing.isPresent() && changing.equals(promised)) {
      double norm = RowNorms.of(changing.get());
      Arrays.setAll(norms, i -> step.row(i) == changing.get() ? norm : norms[i]);
      return;
    }
    norms = Arrays.stream(step.space().squaredNorms(step.handles())).map(Math::sqrt).toArray();
    proposals = step;
    changing = promised;
    kept = Optional.empty();
  }

  /** The norms of the finite rows, increasing. */
  double[] finiteNorms() {
    return Arrays.stream(norms).filter(Double::isFinite).sorted().toArray();
  }

  /** The proposals with every norm at most {@code threshold}; may be the given ones if all were. */
  Proposals clip(double threshold) {
    if (!proposals.space().isHeap()) {
      return clipOnDevice(threshold);
    }
    float[][] rows = proposals.rows();
    if (own.length < rows.length) {
      own = new float[rows.length][];
    }
    int i = changing.map(Arrays.asList(rows)::indexOf).orElse(-1);
    if (i >= 0) {
      return clipChanging(rows, i, threshold);
    }
    return Arrays.stream(norms).anyMatch(norm -> norm > threshold)
        ? clipAll(rows, -1, threshold)
        : proposals;
  }

  /** Row i always goes to an array of this object, so that the result keeps its arrays. */
  private Proposals clipChanging(float[][] rows, int i, double threshold) {
    Proposals.Change change = proposals.change().orElseThrow();
    Optional<Kept> earlier = kept.filter(last -> last.threshold() == threshold);
    boolean tooLong = norms[i] > threshold;
    boolean neverScaled = !tooLong && earlier.map(Kept::neverScaled).orElse(true);
    // Scaling changes every column
    int from = neverScaled ? change.from() : 0;
    int to = neverScaled ? change.to() : rows[i].length;
    if (tooLong) {
      ColumnBlocks.forEach(rows[i].length, scaling(i, rows[i], threshold / norms[i]));
    } else if (earlier.isPresent()) {
      System.arraycopy(rows[i], from, own(i), from, to - from);
    } else {
      System.arraycopy(rows[i], 0, own(i), 0, rows[i].length);
    }
    Proposals clipped = earlier.map(Kept::clipped).orElseGet(() -> clipAll(rows, i, threshold));
    clipped.clearExcluded();
    clipped.changesOnly(own[i], from, to);
    kept = Optional.of(new Kept(clipped, threshold, neverScaled));
    return clipped;
  }

  /**
   * @param done the row that is in its own array already, or −1
   */
  private Proposals clipAll(float[][] rows, int done, double threshold) {
    int[] first = SharedArrays.firstOfEach(rows);
    List<ColumnBlocks.Body> scalings = new ArrayList<>();
    for (int i = 0; i < rows.length; i++) {
      if (first[i] != i) {
        rows[i] = rows[first[i]];
      } else if (i == done) {
        rows[i] = own[i];
      } else if (norms[i] > threshold) {
        scalings.add(scaling(i, rows[i], threshold / norms[i]));
        rows[i] = own[i];
      }
    }
    // One pass for all rows, since handing out a short row's blocks takes as long as scaling them
    ColumnBlocks.forEach(
        proposals.dimension(),
        (from, to, block) -> scalings.forEach(scaling -> scaling.accept(from, to, block)));
    return traced(proposals.withRows(rows), threshold);
  }

  private Proposals clipOnDevice(double threshold) {
    Row[] given = proposals.handles();
    Row[] rows = given.clone();
    for (int i = 0; i < rows.length; i++) {
      int first = Arrays.asList(given).indexOf(given[i]);
      if (first < i) {
        rows[i] = rows[first];
      } else if (norms[i] > threshold) {
        rows[i] = onDevice.get(i, given[i]);
        proposals.space().scale(threshold / norms[i], given[i], rows[i]);
      }
    }
    return traced(proposals.withHandles(rows), threshold);
  }

  private Proposals traced(Proposals clipped, double threshold) {
    return clipped.madeOf(
        proposals,
        weights ->
            IntStream.range(0, weights.length)
                .mapToDouble(
                    i -> norms[i] > threshold ? weights[i] * threshold / norms[i] : weights[i])
                .toArray());
  }

  private float[] own(int i) {
    if (own[i] == null || own[i].length != proposals.dimension()) {
      own[i] = new float[proposals.dimension()];
    }
    return own[i];
  }

  /** Returns the work that scales a block of a row into this object's array for it. */
  private ColumnBlocks.Body scaling(int i, float[] row, double factor) {
    return Vectors.scaling(factor, row, own(i));
  }
}
