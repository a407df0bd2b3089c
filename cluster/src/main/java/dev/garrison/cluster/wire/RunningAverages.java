package dev.garrison.cluster.wire;

import com.google.common.collect.ImmutableList;
import com.google.protobuf.ByteString;
import dev.garrison.experiments.Parameters;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Receives a model's running averages, or a batch's part in them, from several messages. They are
 * few beside the parameters. One thread at a time.
 */
public final class RunningAverages {
  /** Values in one message, so that it is no longer than a frame may be. */
  private static final int MOST = 1 << 15;

  private final float[] values;
  private int filled;

  /**
   * @param size number s of the averages; 0 if the model has none
   */
  public RunningAverages(int size) {
    this.values = new float[size];
  }

  /** The messages' contents: floats in little-endian order; none for a vector of length 0. */
  public static ImmutableList<ByteString> messages(float[] values) {
    ImmutableList.Builder<ByteString> messages = ImmutableList.builder();
    for (int from = 0; from < values.length; from += MOST) {
      int count = Math.min(MOST, values.length - from);
      ByteBuffer bytes = ByteBuffer.allocate(Float.BYTES * count).order(ByteOrder.LITTLE_ENDIAN);
      bytes.asFloatBuffer().put(values, from, count);
      messages.add(ByteString.copyFrom(bytes));
    }
    return messages.build();
  }

  /** The same of a vector that stays open meanwhile, each made when it is needed. */
  public static Stream<ByteString> messages(Parameters values) {
    return IntStream.iterate(0, from -> from < values.dimension(), from -> from + MOST)
        .mapToObj(from -> {
          byte[] bytes = new byte[Float.BYTES * Math.min(MOST, values.dimension() - from)];
          values.readBytes((long) Float.BYTES * from, bytes, 0, bytes.length);
          return ByteString.copyFrom(bytes);
        });
  }

  /** Forgets what came so far. */
  public void clear() {
    filled = 0;
  }

  /** Adds a message's contents; returns false and ignores them if they are too long. */
  public boolean add(ByteString bytes) {
    int count = bytes.size() / Float.BYTES;
    if (bytes.size() % Float.BYTES != 0 || count > values.length - filled) {
      return false;
    }
    bytes
        .asReadOnlyByteBuffer()
        .order(ByteOrder.LITTLE_ENDIAN)
        .asFloatBuffer()
        .get(values, filled, count);
    filled += count;
    return true;
  }

  /** A copy of all values; empty if some are missing. Afterwards, further ones can come. */
  public Optional<float[]> take() {
    boolean whole = filled == values.length;
    filled = 0;
    return whole ? Optional.of(values.clone()) : Optional.empty();
  }
}
