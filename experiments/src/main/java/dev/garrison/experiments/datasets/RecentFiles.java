package dev.garrison.experiments.datasets;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import dev.garrison.experiments.Dataset;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Keeps the latest immutable data sets while memory lasts, so that a batch of runs decodes its
 * files once. A file that has been replaced or written to is read again. Any thread.
 */
final class RecentFiles {
  /** Smaller files are quick to read, and could change within one tick of the system's clock. */
  private static final long FEWEST_BYTES = 1 << 20;

  /** A training set and a test set. */
  private static final int MOST = 2;

  private final Cache<List<Object>, Dataset> read =
      CacheBuilder.newBuilder().concurrencyLevel(1).maximumSize(MOST).softValues().build();

  /**
   * @param how all else that decides the result
   */
  Dataset get(List<Path> files, Object how, Supplier<Dataset> reader) {
    Optional<List<Object>> key = key(files, how);
    Dataset data = key.map(read::getIfPresent).orElseGet(reader);
    key.filter(before -> key(files, how).equals(key)).ifPresent(same -> read.put(same, data));
    return data;
  }

  private static Optional<List<Object>> key(List<Path> files, Object how) {
    List<Object> key = new ArrayList<>(List.of(how));
    long bytes = 0;
    for (Path file : files) {
      try {
        BasicFileAttributes now = Files.readAttributes(file, BasicFileAttributes.class);
        Collections.addAll(
            key, file, now.fileKey(), now.size(), Files.getAttribute(file, "unix:ctime"));
        bytes += now.size();
      } catch (IOException | UnsupportedOperationException e) {
        // The reader says what is wrong with the file
        return Optional.empty();
      }
    }
    return bytes < FEWEST_BYTES ? Optional.empty() : Optional.of(key);
  }
}
