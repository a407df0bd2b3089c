package dev.garrison.experiments;

import dev.garrison.aggregators.space.DeviceSpace;
import dev.garrison.aggregators.space.Row;
import dev.garrison.aggregators.space.RowSpace;
import dev.garrison.core.marks.Internal;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.tensorflow.types.TFloat32;

/**
 * The flat parameter vector of one step, as a tensor or a device's row, made once and fed to every
 * worker and evaluation. Never changes. Whoever keeps it beyond a call {@link #retain}s it; every
 * retain and the creation are matched by one {@link #close}. Any thread.
 */
public final class Parameters implements AutoCloseable {
  private final ParameterValues values;
  private final Runnable release;
  private final Optional<Parameters> state;
  private final Optional<Parameters> roundStart;
  private final AtomicInteger owners = new AtomicInteger(1);

  /**
   * @param tensor shape [d]; closed with the last owner
   */
  public Parameters(TFloat32 tensor) {
    this(tensor, tensor::close);
  }

  /**
   * @param release what becomes of the tensor after the last owner
   */
  Parameters(TFloat32 tensor, Runnable release) {
    this(new ParameterValues(tensor, release));
  }

  private Parameters(ParameterValues values) {
    this(values, values::release, Optional.empty(), Optional.empty());
  }

  private Parameters(
      ParameterValues values,
      Runnable release,
      Optional<Parameters> state,
      Optional<Parameters> roundStart) {
    this.state = state;
    this.roundStart = roundStart;
    this.values = values;
    this.release = release;
  }

  /** A copy of an array. */
  public static Parameters copyOf(float[] values) {
    return new Parameters(ParameterValues.tensorOf(values));
  }

  /**
   * Returns a copy of a row. That of a device's row is free, and is downloaded when its values are
   * first read, which must be before the device is closed.
   */
  @Internal
  public static Parameters of(Row row) {
    return row.space() instanceof DeviceSpace<?> device
        ? new Parameters(new ParameterValues(device, row))
        : copyOf(row.values());
  }

  /**
   * Returns the values as a row of a space, to which they are copied at most once. Nobody may write
   * to it, and it is valid until the last owner closes this.
   */
  @Internal
  public Row row(RowSpace space) {
    return values.row(space);
  }

  /** Returns the device's row in which the values began, as {@link #row} does; empty for none. */
  Optional<Row> original() {
    return values.original();
  }

  /**
   * The same parameters with a model's running averages, which evaluations use.
   *
   * @param averages closed with the result, as these parameters are
   */
  public Parameters withState(Parameters averages) {
    return new Parameters(
        values,
        () -> {
          close();
          averages.close();
        },
        Optional.of(averages),
        roundStart);
  }

  /**
   * Returns the same parameters as a point within a round of local steps. Closing the result closes
   * these.
   *
   * @param start what the round began with; must outlive the result
   */
  @Internal
  public Parameters inRoundFrom(Parameters start) {
    return new Parameters(values, this::close, state, Optional.of(start));
  }

  /** Returns the parameters that the round began with; empty if it begins with these. */
  Optional<Parameters> roundStart() {
    return roundStart;
  }

  /** As {@link #withState}, with the running averages of other parameters, if they have any. */
  public Parameters withStateOf(Parameters other) {
    return other.state.map(averages -> withState(averages.retain())).orElse(this);
  }

  /** The model's running averages, valid as long as these parameters; empty if it has none. */
  public Optional<Parameters> state() {
    return state;
  }

  /** Number of parameters d. */
  public int dimension() {
    return values.dimension;
  }

  /** The tensor, valid until the last owner closes this. */
  public TFloat32 tensor() {
    return values.tensor();
  }

  /**
   * Copies the values out.
   *
   * @param out length d
   */
  public void copyTo(float[] out) {
    tensor().asRawTensor().data().asFloats().read(out);
  }

  /** Returns a copy of the values, without the state. */
  @Internal
  public float[] toArray() {
    float[] copy = new float[dimension()];
    copyTo(copy);
    return copy;
  }

  /**
   * Copies some values out.
   *
   * @param position of the first
   * @param out gets {@code count} values from its index 0 on
   */
  public void read(long position, float[] out, int count) {
    tensor().asRawTensor().data().asFloats().offset(position).read(out, 0, count);
  }

  /**
   * Copies bytes out of the values as they travel: four per value, lowest first, which is how all
   * of TensorFlow's machines keep them.
   *
   * @param position first byte wanted
   * @param out gets {@code count} bytes from its index {@code at} on
   */
  public void readBytes(long position, byte[] out, int at, int count) {
    values.bytes().offset(position).read(out, at, count);
  }

  /** One more owner. */
  public Parameters retain() {
    if (owners.getAndIncrement() <= 0) {
      throw new IllegalStateException("parameters are closed");
    }
    return this;
  }

  @Override
  public void close() {
    int left = owners.decrementAndGet();
    if (left == 0) {
      release.run();
    } else if (left < 0) {
      throw new IllegalStateException("parameters are closed already");
    }
  }
}
