package dev.garrison.experiments.datasets;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import com.google.common.primitives.Ints;
import dev.garrison.core.UserException;
import dev.garrison.experiments.BatchPlan;
import dev.garrison.experiments.BatchStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;

/**
 * Holds decoded and scaled images, up to a number of bytes. It drops the least recently used first,
 * and the garbage collector may drop any before the heap runs out. Thread-safe.
 */
final class ImageCache {
  private static final long MAX_BYTES = 512L << 20;

  /** An allowance for an entry's key and links. */
  private static final int ENTRY_BYTES = 512;

  /** The cache of this process, so that one bound covers all its workers and data sets. */
  static final ImageCache SHARED =
      new ImageCache(Math.min(MAX_BYTES, Runtime.getRuntime().maxMemory() / 8));

  /** All that an example depends on. A file that has changed gets another key. */
  record Key(
      String file,
      long offset,
      Object inode,
      long length,
      FileTime modified,
      boolean displayed,
      Framing framing,
      int side) {
    static Key of(ImagePlaces images, int index, Framing framing, int side) {
      String file = images.file(index);
      try {
        BasicFileAttributes state = Files.readAttributes(Path.of(file), BasicFileAttributes.class);
        return new Key(
            file,
            images.offset(index),
            state.fileKey(),
            state.size(),
            state.lastModifiedTime(),
            images.displayed(),
            framing,
            side);
      } catch (IOException e) {
        throw new UserException(ImageProblem.of(file), e);
      }
    }
  }

  private final long maxBytes;
  private final Cache<Key, float[]> examples;

  ImageCache(long maxBytes) {
    this.maxBytes = maxBytes;
    examples =
        CacheBuilder.newBuilder()
            // Several segments would each get only a share of the bound
            .concurrencyLevel(1)
            .maximumWeight(maxBytes)
            .softValues()
            .weigher((Key key, float[] example) -> Ints.saturatedCast(bytes(key.side())))
            .build();
  }

  private static long bytes(int side) {
    return 3L * Float.BYTES * side * side + ENTRY_BYTES;
  }

  /** Opens a stream, which bypasses the cache if its images are augmented or would not all fit. */
  BatchStream stream(ImagePlaces images, BatchPlan plan, Framing framing, int side) {
    return framing == Framing.RANDOM || images.size() > maxBytes / bytes(side)
        ? new ImageStream(images, plan, framing)
        : new CachedImageStream(this, images, plan, framing);
  }

  /** Returns an example that must not be modified, or null. */
  float[] find(Key key) {
    return examples.getIfPresent(key);
  }

  void put(Key key, float[] example) {
    examples.put(key, example);
  }
}
