package dev.garrison.aggregators.space;

import static com.google.common.base.Preconditions.checkArgument;
import static com.google.common.base.Preconditions.checkState;

import dev.garrison.aggregators.space.Contents.Content;
import dev.garrison.core.Plugin;
import java.lang.ref.Reference;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * Rows in the memory of a {@link Device}. Writing a row gives it a new vector, so a copy is free,
 * and keeps its values when the original is written.
 *
 * @param <T> the device's handle of a vector
 */
public final class DeviceSpace<T> implements RowSpace, AutoCloseable {
  private static final double[] NO_NUMBERS = {};

  private final Device<T> device;
  private final Contents<T> contents;
  private final Consumer<String> log;
  private final AtomicLong traffic = new AtomicLong();
  private final AtomicLong askedFor = new AtomicLong();
  private final Set<String> reported = ConcurrentHashMap.newKeySet();
  private final ScopedValue<List<Row>> scope = ScopedValue.newInstance();

  /**
   * Opens a space.
   *
   * @param device closed with this
   * @param log takes a line about each part that copies rows
   */
  public DeviceSpace(Device<T> device, Consumer<String> log) {
    this.device = device;
    this.contents = new Contents<>(device);
    this.log = log;
  }

  /** Returns the device. */
  public Device<T> device() {
    return device;
  }

  /** Returns the bytes of all whole vectors that were copied to or from the heap. */
  public long traffic() {
    return traffic.get();
  }

  /** Returns how many vectors the rows hold now. */
  public int vectors() {
    return contents.count();
  }

  /** Lends the vectors of some rows, which must not be used afterwards, and returns the result. */
  public <R> R reading(Row[] rows, Function<List<T>, R> work) {
    List<Content<T>> held = new ArrayList<>();
    Map<Row, T> vectors = new HashMap<>();
    try {
      for (Row row : rows) {
        if (!vectors.containsKey(row)) {
          held.add(hold(row));
          vectors.put(row, held.getLast().vector);
        }
      }
      return work.apply(Arrays.stream(rows).map(vectors::get).toList());
    } finally {
      held.forEach(contents::release);
    }
  }

  /** Makes new vectors the contents of as many rows. This space then owns them. */
  public void assign(List<T> vectors, Row... out) {
    List<Content<T>> made = vectors.stream().map(contents::adopt).toList();
    try {
      checkState(made.size() == out.length, "expected %s vectors, got %s", out.length, made.size());
      for (int i = 0; i < out.length; i++) {
        write(made.get(i), out[i]);
      }
    } finally {
      made.forEach(contents::release);
    }
  }

  private void compute(Row[] rows, UnaryOperator<List<T>> work, Row... out) {
    Lengths.check(rows, out);
    assign(reading(rows, work), out);
  }

  private Content<T> hold(Row row) {
    if (row instanceof DeviceRow own && own.space() == this) {
      try {
        return contents.hold(own);
      } finally {
        Reference.reachabilityFence(own);
      }
    }
    traffic.addAndGet((long) Float.BYTES * row.dimension());
    return contents.adopt(device.upload(row.values()));
  }

  private void write(Content<T> content, Row out) {
    if (out instanceof DeviceRow own) {
      checkArgument(own.space() == this, "out: is another device's row, so call that row's space");
      try {
        contents.put(own, content);
      } finally {
        Reference.reachabilityFence(own);
      }
    } else {
      download(content, out.values());
    }
  }

  private void download(Content<T> content, float[] values) {
    traffic.addAndGet((long) Float.BYTES * values.length);
    device.download(content.vector, values);
  }

  void copy(Row from, Row to) {
    Lengths.check(new Row[] {from, to});
    Content<T> content = hold(from);
    try {
      write(content, to);
    } finally {
      contents.release(content);
    }
  }

  float[] values(DeviceRow row) {
    askedFor.incrementAndGet();
    Content<T> content = hold(row);
    try {
      synchronized (content) {
        if (content.onHeap == null) {
          float[] values = new float[row.dimension()];
          download(content, values);
          content.onHeap = values;
        }
        return content.onHeap;
      }
    } finally {
      contents.release(content);
    }
  }

  void clear(Object key) {
    contents.clear(key);
  }

  /** As {@link #take}, for a row that outlives the work of {@link #scoped}. */
  public Row takeLasting(int dimension) {
    checkArgument(dimension >= 1, "dimension: expected at least 1, got %s", dimension);
    return new DeviceRow(this, dimension);
  }

  @Override
  public Row take(int dimension) {
    Row row = takeLasting(dimension);
    if (scope.isBound()) {
      scope.get().add(row);
    }
    return row;
  }

  @Override
  public void give(Row row) {
    if (row instanceof DeviceRow own) {
      own.space().clear(own.key);
    }
  }

  @Override
  public boolean[] finite(Row... rows) {
    double[] squared = squaredNorms(rows);
    boolean[] finite = new boolean[rows.length];
    for (int i = 0; i < finite.length; i++) {
      finite[i] = Double.isFinite(squared[i]);
    }
    return finite;
  }

  @Override
  public double[] squaredNorms(Row... rows) {
    if (rows.length == 0) {
      return new double[0];
    }
    Lengths.check(rows);
    return reading(rows, device::squaredNorms);
  }

  @Override
  public double dot(Row first, Row second) {
    return totals(RowFormulas.PRODUCT, NO_NUMBERS, first, second)[0];
  }

  @Override
  public double[] squaredDistances(Row[] rows, Row centre) {
    return totals(
        RowFormulas.SQUARED_DIFFERENCES.apply(rows.length), NO_NUMBERS, with(rows, centre));
  }

  @Override
  public double[][] squaredDistances(Row[] rows) {
    Lengths.check(rows);
    return reading(
        rows,
        vectors -> ofDistinct(vectors, distinct -> DeviceDistances.squared(device, distinct)));
  }

  @Override
  public double[][] products(Row[] rows, Optional<Row> centre) {
    Row[] all = centre.map(row -> with(rows, row)).orElse(rows);
    Lengths.check(all);
    return reading(
        all,
        vectors ->
            ofDistinct(
                vectors.subList(0, rows.length),
                distinct -> device.products(distinct, centre.map(_ -> vectors.getLast()))));
  }

  /** Measures each vector once, so that copies of a row get the same bits. */
  private double[][] ofDistinct(List<T> vectors, Function<List<T>, double[][]> measure) {
    List<T> distinct = vectors.stream().distinct().toList();
    double[][] measured = measure.apply(distinct);
    int[] places = vectors.stream().mapToInt(distinct::indexOf).toArray();
    double[][] all = new double[places.length][];
    Arrays.setAll(
        all, i -> Arrays.stream(places).mapToDouble(j -> measured[places[i]][j]).toArray());
    return all;
  }

  private static Row[] with(Row[] rows, Row last) {
    Row[] all = Arrays.copyOf(rows, rows.length + 1);
    all[rows.length] = last;
    return all;
  }

  @Override
  public float[][] gather(Row[] rows, int[] columns) {
    int dimension = Lengths.check(rows);
    Arrays.stream(columns).forEach(column -> Objects.checkIndex(column, dimension));
    if (columns.length == 0) {
      return new float[rows.length][0];
    }
    return reading(rows, vectors -> device.gather(vectors, columns));
  }

  @Override
  public void sum(double[] weights, Row[] rows, Row out) {
    Lengths.checkWeights(weights, rows);
    compute(rows, vectors -> List.of(device.sum(weights, vectors)), out);
  }

  @Override
  public void mean(Row[] rows, Row out) {
    double[] weights = new double[rows.length];
    Arrays.fill(weights, 1.0 / rows.length);
    sum(weights, rows, out);
  }

  @Override
  public void scale(double factor, Row row, Row out) {
    evaluate(RowFormulas.SCALED, new double[] {factor}, new Row[] {row}, out);
  }

  @Override
  public void addScaled(float factor, Row row, Row to) {
    evaluate(RowFormulas.ADDED, new double[] {factor}, new Row[] {row, to}, to);
  }

  @Override
  public void columns(ColumnStatistic statistic, Row[] rows, int f, Row out) {
    Lengths.checkTrim(f, rows);
    compute(rows, vectors -> List.of(device.columns(statistic, vectors, f)), out);
  }

  @Override
  public void evaluate(Formula formula, double[] numbers, Row[] rows, Row... out) {
    formula.check(numbers, rows, out);
    compute(rows, vectors -> device.evaluate(formula, numbers, vectors), out);
  }

  @Override
  public double[] totals(Formula formula, double[] numbers, Row... rows) {
    formula.check(numbers, rows);
    return reading(rows, vectors -> device.totals(formula, numbers, vectors));
  }

  @Override
  public void scoped(Runnable work) {
    List<Row> taken = new ArrayList<>();
    try {
      ScopedValue.where(scope, taken).run(work);
    } finally {
      taken.forEach(this::give);
    }
  }

  @Override
  public void keepArrayWrites(Row row) {
    Content<T> content = hold(row);
    try {
      float[] lent;
      synchronized (content) {
        lent = content.onHeap;
      }
      if (lent != null) {
        copy(Row.of(lent), row);
      }
    } finally {
      contents.release(content);
    }
  }

  @Override
  public void reportingCopies(Object part, Runnable work) {
    long before = askedFor.get();
    work.run();
    Plugin plugin = part.getClass().getAnnotation(Plugin.class);
    String name = plugin == null ? part.getClass().getName() : plugin.name();
    // A part that has called this one, as an attack tries a rule, is not to blame
    if (askedFor.getAndSet(before) > before && reported.add(name)) {
      log.accept(
          "%s reads rows as arrays, so they are copied from the device at each step; docs/rows.md says how to avoid that"
              .formatted(name));
    }
  }

  @Override
  public void close() {
    contents.close();
    device.close();
  }
}
