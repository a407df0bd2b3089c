package dev.garrison.experiments.tensors;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;
import com.google.common.hash.HashCode;
import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;
import com.google.common.io.ByteSource;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/** A tensor whose values stay on disk, and are read block by block. Immutable, any thread. */
record StoredTensor(
    String name, ElementType type, ImmutableList<Integer> shape, ImmutableList<Block> blocks) {
  private static final int HASH_BYTES = 16;

  /** Some whole values. */
  interface Block {
    int MOST_BYTES = 1 << 16;

    /** Replaces the contents of a buffer of {@link #MOST_BYTES}, and returns that buffer. */
    ByteBuffer read(ByteBuffer into);
  }

  long size() {
    return shape.stream().mapToLong(size -> size).reduce(1, (a, b) -> a * b);
  }

  void copyTo(float[] out, int from) {
    ByteBuffer bytes = buffer(Block.MOST_BYTES);
    int next = from;
    for (Block block : blocks) {
      next += decode(block.read(bytes), out, next);
    }
  }

  /** The values as little-endian float32. */
  ByteSource asFloat32() {
    return ByteSource.concat(Iterables.transform(blocks, this::asFloat32));
  }

  private ByteSource asFloat32(Block block) {
    return new ByteSource() {
      @Override
      public InputStream openStream() {
        float[] values = new float[Block.MOST_BYTES / type.bytes];
        int count = decode(block.read(buffer(Block.MOST_BYTES)), values, 0);
        ByteBuffer bytes = buffer(count * Float.BYTES);
        bytes.asFloatBuffer().put(values, 0, count);
        return new ByteArrayInputStream(bytes.array(), bytes.arrayOffset(), bytes.capacity());
      }
    };
  }

  /** As {@code KeptTensor} defines them, without repetitions. */
  ImmutableList<HashCode> hashes() {
    List<Hasher> hashers =
        Stream.generate(Hashing.sha256()::newHasher).limit(type.isFloat() ? 3 : 1).toList();
    float[][] forms = new float[3][(int) Math.min(size(), Block.MOST_BYTES / type.bytes)];
    ByteBuffer stored = buffer(Block.MOST_BYTES);
    ByteBuffer hashed = buffer(forms[0].length * Float.BYTES);
    for (Block block : blocks) {
      int count = decode(block.read(stored), forms[0], 0);
      for (int i = 0; i < count; i++) {
        float value = Float.isNaN(forms[0][i]) ? Float.NaN : forms[0][i];
        forms[0][i] = value;
        forms[1][i] = HalfFloats.fromBfloat16(HalfFloats.toBfloat16(value));
        forms[2][i] = Float.float16ToFloat(Float.floatToFloat16(value));
      }
      for (int form = 0; form < hashers.size(); form++) {
        hashed.asFloatBuffer().put(forms[form], 0, count);
        hashers.get(form).putBytes(hashed.slice(0, count * Float.BYTES));
      }
    }
    return hashers.stream()
        .map(hasher -> HashCode.fromBytes(Arrays.copyOf(hasher.hash().asBytes(), HASH_BYTES)))
        .distinct()
        .collect(ImmutableList.toImmutableList());
  }

  /** Returns the number of values. */
  private int decode(ByteBuffer bytes, float[] out, int from) {
    int count = bytes.remaining() / type.bytes;
    if (type == ElementType.F32) {
      bytes.asFloatBuffer().get(out, from, count);
    } else {
      for (int i = 0; i < count; i++) {
        out[from + i] = (float) type.get(bytes);
      }
    }
    return count;
  }

  static ByteBuffer buffer(int length) {
    return ByteBuffer.allocate(length).order(ByteOrder.LITTLE_ENDIAN);
  }
}
