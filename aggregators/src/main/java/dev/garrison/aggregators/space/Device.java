package dev.garrison.aggregators.space;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * What a library must offer so that a {@link DeviceSpace} can keep rows in its memory. A vector is
 * never changed: each operation makes new ones. The vectors of a call have one length, at least 1.
 * Thread-safe.
 *
 * @param <T> the library's handle of a vector of floats
 */
public interface Device<T> extends AutoCloseable {
  T zeros(int dimension);

  T upload(float[] values);

  void download(T vector, float[] values);

  /** Frees a vector, once the operations that read it are done. It must not wait for the device. */
  void free(T vector);

  /** As {@link RowSpace#gather}, for at least one column. */
  float[][] gather(List<T> vectors, int[] columns);

  /** As {@link RowSpace#products}. */
  double[][] products(List<T> vectors, Optional<T> centre);

  /** Returns a new vector for each result of a formula. */
  List<T> evaluate(Formula formula, double[] numbers, List<T> vectors);

  /** As {@link RowSpace#totals}. */
  double[] totals(Formula formula, double[] numbers, List<T> vectors);

  /** As {@link RowSpace#squaredNorms}. */
  default double[] squaredNorms(List<T> vectors) {
    return totals(RowFormulas.SQUARES.apply(vectors.size()), new double[0], vectors);
  }

  /** As {@link RowSpace#sum}. */
  default T sum(double[] weights, List<T> vectors) {
    return evaluate(RowFormulas.SUM.apply(vectors.size()), weights, vectors).getFirst();
  }

  /** As {@link RowSpace#columns}. */
  default T columns(ColumnStatistic statistic, List<T> vectors, int f) {
    return evaluate(ColumnFormulas.of(statistic, vectors.size(), f), new double[0], vectors)
        .getFirst();
  }

  /** Returns the bytes that its library may take; empty if it shares the machine's memory. */
  default OptionalLong memory() {
    return OptionalLong.empty();
  }

  @Override
  void close();
}
