package dev.garrison.aggregators.python;

import com.google.common.collect.ImmutableList;
import dev.garrison.aggregators.python.Orders.Kind;
import dev.garrison.aggregators.space.Device;
import dev.garrison.aggregators.space.DeviceSpace;
import dev.garrison.aggregators.space.Formula;
import dev.garrison.aggregators.space.RowSpace;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * PyTorch's memory, as {@code memory.py} offers it. A vector is the number of a slot there, from 1
 * on, and no number is used twice. Operations wait until a request needs an answer, and travel with
 * it. Several spaces may share one device, which ends with the Python program. Thread-safe.
 */
public final class PythonDevice implements Device<Long> {
  private final Supplier<PythonCaller> caller;
  private final OptionalLong memory;
  private final Orders orders = new Orders();
  private final AtomicLong slots = new AtomicLong();

  /**
   * Begins with no vector.
   *
   * @param caller gives the way to the memory, at each request
   * @param memory as {@link Device#memory}
   */
  public PythonDevice(Supplier<PythonCaller> caller, OptionalLong memory) {
    this.caller = caller;
    this.memory = memory;
  }

  /** Returns a space with its type, if it is in Python's memory. */
  @SuppressWarnings("unchecked") // The device decides the type of its vectors
  public static Optional<DeviceSpace<Long>> of(RowSpace space) {
    return space instanceof DeviceSpace<?> own && own.device() instanceof PythonDevice
        ? Optional.of((DeviceSpace<Long>) own)
        : Optional.empty();
  }

  /** Returns the device of such a space. */
  public static PythonDevice under(DeviceSpace<Long> space) {
    return (PythonDevice) space.device();
  }

  /** Returns empty slots, which a request has Python fill. */
  public List<Long> newSlots(int count) {
    long first = slots.getAndAdd(count) + 1;
    return LongStream.range(first, first + count).boxed().toList();
  }

  /** Writes the operations that wait. This must precede any other request that names a slot. */
  public void writeOrders(PythonConnection python) throws IOException {
    orders.write(python);
  }

  @Override
  public Long zeros(int dimension) {
    List<Long> made = newSlots(1);
    orders.add(Kind.ZEROS, made, List.of(), dimension);
    return made.getFirst();
  }

  @Override
  public Long upload(float[] values) {
    List<Long> made = newSlots(1);
    return caller
        .get()
        .callMemory(python -> {
          orders.write(python, Kind.UPLOAD, made, List.of(), values.length);
          python.writeRows(values);
          // Only a reply frees the ring
          python.readInt();
          return made.getFirst();
        });
  }

  @Override
  public void download(Long vector, float[] values) {
    var _ = askRows(new float[][] {values}, Kind.DOWNLOAD, List.of(vector));
  }

  @Override
  public void free(Long vector) {
    orders.add(Kind.FREE, List.of(), List.of(vector));
  }

  @Override
  public float[][] gather(List<Long> vectors, int[] columns) {
    float[][] values = new float[vectors.size()][columns.length];
    return askRows(values, Kind.GATHER, vectors, IntStream.of(columns).asLongStream().toArray());
  }

  @Override
  public double[][] products(List<Long> vectors, Optional<Long> centre) {
    List<Long> read =
        ImmutableList.<Long>builder().addAll(vectors).addAll(centre.stream().iterator()).build();
    double[] all = askNumbers(Kind.PRODUCTS, read, centre.isPresent() ? 1 : 0);
    int n = vectors.size();
    double[][] products = new double[n][];
    Arrays.setAll(products, i -> Arrays.copyOfRange(all, i * n, (i + 1) * n));
    return products;
  }

  @Override
  public List<Long> evaluate(Formula formula, double[] numbers, List<Long> vectors) {
    List<Long> made = newSlots(formula.results().size());
    orders.add(Kind.EVALUATE, made, vectors, call(orders.number(formula, false), numbers));
    return made;
  }

  @Override
  public double[] totals(Formula formula, double[] numbers, List<Long> vectors) {
    return askNumbers(Kind.TOTALS, vectors, call(orders.number(formula, true), numbers));
  }

  @Override
  public Long sum(double[] weights, List<Long> vectors) {
    int[] counted = IntStream.range(0, vectors.size()).filter(i -> weights[i] != 0).toArray();
    if (counted.length == 0) {
      return Device.super.sum(weights, vectors.subList(0, 1));
    }
    List<Long> made = newSlots(1);
    orders.add(
        Kind.SUM,
        made,
        IntStream.of(counted).mapToObj(vectors::get).toList(),
        IntStream.of(counted).mapToLong(i -> Double.doubleToRawLongBits(weights[i])).toArray());
    return made.getFirst();
  }

  private static long[] call(int program, double[] numbers) {
    long[] arguments = new long[1 + numbers.length];
    Arrays.setAll(arguments, k -> k == 0 ? program : Double.doubleToRawLongBits(numbers[k - 1]));
    return arguments;
  }

  private float[][] askRows(float[][] values, Kind kind, List<Long> read, long... arguments) {
    return caller
        .get()
        .callMemory(python -> {
          orders.write(python, kind, List.of(), read, arguments);
          python.flush();
          python.readRows(values);
          return values;
        });
  }

  private double[] askNumbers(Kind kind, List<Long> read, long... arguments) {
    return caller
        .get()
        .callMemory(python -> {
          orders.write(python, kind, List.of(), read, arguments);
          python.flush();
          double[] numbers = new double[python.readInt()];
          for (int k = 0; k < numbers.length; k++) {
            numbers[k] = Double.longBitsToDouble(python.readLong());
          }
          return numbers;
        });
  }

  @Override
  public OptionalLong memory() {
    return memory;
  }

  @Override
  public void close() {}
}
