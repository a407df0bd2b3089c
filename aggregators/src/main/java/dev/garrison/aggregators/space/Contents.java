package dev.garrison.aggregators.space;

import static com.google.common.base.Preconditions.checkState;

import com.google.common.collect.Sets;
import java.util.IdentityHashMap;
import java.util.Set;

/**
 * Which vector of a device each row holds. Copies of a row hold the same one, which is freed with
 * its last holder. Thread-safe.
 */
final class Contents<T> {
  /** A vector with its holders. */
  static final class Content<T> {
    final T vector;
    private int holders = 1;

    /** The values, once somebody has asked for them. Guarded by this content. */
    float[] onHeap;

    private Content(T vector) {
      this.vector = vector;
    }
  }

  private final Device<T> device;
  private final IdentityHashMap<Object, Content<T>> byRow = new IdentityHashMap<>();
  private final Set<Content<T>> alive = Sets.newIdentityHashSet();
  private boolean closed;

  Contents(Device<T> device) {
    this.device = device;
  }

  /** Takes over a new vector, which the caller holds. */
  synchronized Content<T> adopt(T vector) {
    Content<T> content = new Content<>(vector);
    alive.add(content);
    return content;
  }

  /** Returns a row's content, which the caller then holds too. */
  Content<T> hold(DeviceRow row) {
    synchronized (this) {
      checkState(!closed, "the rows' device is closed");
      Content<T> content = byRow.get(row.key);
      if (content != null) {
        content.holders++;
        return content;
      }
    }
    // Zeros take no memory until they are read
    Content<T> zeros = adopt(device.zeros(row.dimension()));
    put(row, zeros);
    return zeros;
  }

  /** Makes a row one more holder of a content. */
  synchronized void put(DeviceRow row, Content<T> content) {
    content.holders++;
    Content<T> before = byRow.put(row.key, content);
    if (before != null) {
      release(before);
    }
  }

  synchronized void clear(Object key) {
    Content<T> before = byRow.remove(key);
    if (before != null) {
      release(before);
    }
  }

  synchronized void release(Content<T> content) {
    content.holders--;
    if (content.holders == 0 && alive.remove(content)) {
      device.free(content.vector);
    }
  }

  synchronized int count() {
    return alive.size();
  }

  synchronized void close() {
    closed = true;
    alive.forEach(content -> device.free(content.vector));
    alive.clear();
    byRow.clear();
  }
}
