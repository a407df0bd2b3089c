package dev.garrison.cluster.link;

import io.grpc.netty.shaded.io.netty.buffer.ByteBuf;
import io.grpc.netty.shaded.io.netty.buffer.ByteBufAllocator;
import io.grpc.netty.shaded.io.netty.buffer.UnpooledByteBufAllocator;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * Buffers outside the heap that are freed together. The garbage collector would free those of a
 * long connection only in a full collection, which may never come. Not thread-safe.
 */
final class NativeBuffers {
  private static final ByteBufAllocator ALLOCATOR =
      new UnpooledByteBufAllocator(
          /* preferDirect= */ true, /* disableLeakDetector= */ true, /* tryNoCleaner= */ false);

  private final List<ByteBuf> allocated = new ArrayList<>();

  /** Returns an empty buffer, which must not be touched after {@link #free}. */
  ByteBuffer allocate(int bytes) {
    ByteBuf buffer = ALLOCATOR.directBuffer(bytes, bytes);
    allocated.add(buffer);
    return buffer.nioBuffer(0, bytes);
  }

  void free() {
    allocated.forEach(ByteBuf::release);
    allocated.clear();
  }
}
