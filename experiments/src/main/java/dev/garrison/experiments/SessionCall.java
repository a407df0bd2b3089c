package dev.garrison.experiments;

import com.google.common.base.Throwables;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.List;
import org.bytedeco.javacpp.FloatPointer;
import org.bytedeco.javacpp.Pointer;
import org.bytedeco.javacpp.PointerPointer;
import org.tensorflow.Graph;
import org.tensorflow.Operand;
import org.tensorflow.RawTensor;
import org.tensorflow.Session;
import org.tensorflow.Tensor;
import org.tensorflow.internal.c_api.TF_Output;
import org.tensorflow.internal.c_api.TF_Session;
import org.tensorflow.internal.c_api.TF_Status;
import org.tensorflow.internal.c_api.TF_Tensor;
import org.tensorflow.internal.c_api.global.tensorflow;
import org.tensorflow.types.TFloat32;

/**
 * A run of a session with fixed feeds and fetches of floats, through TensorFlow's C interface. A
 * {@link Session.Runner} allocates its native arguments anew each time, which a small model
 * notices. One thread at a time; the session is not closed meanwhile.
 */
public final class SessionCall implements AutoCloseable {
  private static final Field SESSION = field(Session.class, "nativeHandle");
  private static final Field TENSOR = field(RawTensor.class, "tensorHandle");
  private static final Method FROM_HANDLE = method("fromHandle", TF_Tensor.class);
  private static final Method AS_TYPED = method("asTypedTensor");

  private final Session session;
  private final TF_Output feeds;
  private final TF_Output fetches;
  private final PointerPointer<TF_Tensor> fed;
  private final PointerPointer<TF_Tensor> fetched;
  private final TF_Status status = TF_Status.newStatus();
  private final TF_Tensor[] results;

  /** Feeds and fetches are found in the session's graph by their names. */
  public SessionCall(
      Session session, Graph graph, List<Operand<?>> feeds, List<Operand<?>> fetches) {
    this.session = session;
    this.feeds = find(graph, feeds);
    this.fetches = find(graph, fetches);
    this.fed = new PointerPointer<>(feeds.size());
    this.fetched = new PointerPointer<>(fetches.size());
    this.results = new TF_Tensor[fetches.size()];
  }

  private static TF_Output find(Graph graph, List<Operand<?>> values) {
    TF_Output outputs = new TF_Output(values.size());
    for (int k = 0; k < values.size(); k++) {
      outputs
          .position(k)
          .oper(graph.operation(values.get(k).op().name()).getUnsafeNativeHandle())
          .index(values.get(k).asOutput().index());
    }
    return outputs.position(0);
  }

  /**
   * Computes the results, which last until {@link #release}. Tensors beyond the feeds are ignored.
   */
  void run(Tensor... tensors) {
    int count = (int) fed.capacity();
    for (int k = 0; k < Math.min(count, tensors.length); k++) {
      fed.put(k, handle(TENSOR, tensors[k].asRawTensor()));
    }
    tensorflow.TF_SessionRun(
        (TF_Session) handle(SESSION, session),
        null,
        feeds,
        fed,
        count,
        fetches,
        fetched,
        results.length,
        null,
        0,
        null,
        status);
    status.throwExceptionIfNotOK();
    for (int k = 0; k < results.length; k++) {
      results[k] = new TF_Tensor(fetched.get(k));
    }
  }

  /**
   * Computes a call's only result from some tensors and a vector, which is its last feed.
   *
   * @param vector copied to memory that is freed again, unless the graph keeps it
   * @return closed by the caller
   */
  public TFloat32 apply(float[] vector, Tensor... tensors) {
    TF_Tensor copy =
        tensorflow.TF_AllocateTensor(
            tensorflow.TF_FLOAT, new long[] {vector.length}, 1, (long) Float.BYTES * vector.length);
    try {
      Pointer values = Pointer.isNull(copy) ? null : tensorflow.TF_TensorData(copy);
      if (Pointer.isNull(values)) {
        throw new OutOfMemoryError("TensorFlow cannot allocate " + vector.length + " floats");
      }
      new FloatPointer(values).put(vector);
      fed.put(tensors.length, copy);
      run(tensors);
      TF_Tensor result = results[0].withDeallocator();
      results[0] = null;
      return (TFloat32) AS_TYPED.invoke(FROM_HANDLE.invoke(null, result));
    } catch (InvocationTargetException e) {
      Throwables.throwIfUnchecked(e.getCause());
      throw new IllegalStateException(e);
    } catch (IllegalAccessException e) {
      throw new LinkageError(FROM_HANDLE.toString(), e);
    } finally {
      tensorflow.TF_DeleteTensor(copy);
    }
  }

  /** Copies a result to {@code out[at]} and on; returns its length. */
  int read(int result, float[] out, int at) {
    int length = length(result);
    if (length > 0) {
      new FloatPointer(tensorflow.TF_TensorData(results[result])).get(out, at, length);
    }
    return length;
  }

  /** How many floats a result has. */
  int length(int result) {
    return Math.toIntExact(tensorflow.TF_TensorByteSize(results[result]) / Float.BYTES);
  }

  /** Makes another call's results the last feeds of the next {@link #run}. */
  void feedLast(SessionCall earlier) {
    long first = fed.capacity() - earlier.results.length;
    for (int k = 0; k < earlier.results.length; k++) {
      fed.put(first + k, earlier.results[k]);
    }
  }

  /** Frees the results. */
  void release() {
    for (int k = 0; k < results.length && results[k] != null; k++) {
      tensorflow.TF_DeleteTensor(results[k]);
      results[k] = null;
    }
  }

  @Override
  public void close() {
    List.of(feeds, fetches, fed, fetched, status).forEach(Pointer::close);
  }

  private static Field field(Class<?> type, String name) {
    try {
      Field field = type.getDeclaredField(name);
      field.setAccessible(true);
      return field;
    } catch (NoSuchFieldException e) {
      throw new IllegalStateException("this version of TensorFlow Java has other internals", e);
    }
  }

  private static Method method(String name, Class<?>... parameters) {
    try {
      Method method = RawTensor.class.getDeclaredMethod(name, parameters);
      method.setAccessible(true);
      return method;
    } catch (NoSuchMethodException e) {
      throw new IllegalStateException("this version of TensorFlow Java has other internals", e);
    }
  }

  private static Pointer handle(Field field, Object owner) {
    try {
      Pointer handle = (Pointer) field.get(owner);
      if (Pointer.isNull(handle)) {
        throw new IllegalStateException(owner.getClass().getSimpleName() + ": is closed");
      }
      return handle;
    } catch (IllegalAccessException e) {
      throw new LinkageError(field.toString(), e);
    }
  }
}
