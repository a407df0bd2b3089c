package dev.garrison.runner.state;

import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.Maps;
import dev.garrison.aggregators.python.ClientMemory;
import dev.garrison.aggregators.python.PythonCaller;
import dev.garrison.core.files.Json;
import dev.garrison.core.files.UncheckedIo;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The temporary files in which Python has stored its workers' memories for one state of a run. The
 * last owner to close it deletes them. Thread-safe.
 */
public final class MemoryFiles implements AutoCloseable {
  private final ImmutableSortedMap<String, Path> files;
  private final AtomicInteger owners = new AtomicInteger(1);

  /**
   * @param values the JSON of the state's values, by name
   */
  public MemoryFiles(Map<String, String> values) {
    files = in(values);
  }

  /** Returns the files that some values name, by the value's name. */
  static ImmutableSortedMap<String, Path> in(Map<String, String> values) {
    // Without Python, such a value can only come from another party, which must not name a file
    if (!PythonCaller.exists()) {
      return ImmutableSortedMap.of();
    }
    return ImmutableSortedMap.copyOf(
        Maps.transformValues(
            Maps.filterKeys(values, MemoryFiles::isMemory),
            json -> Path.of(Json.parse(json, ClientMemory.Stored.class).file())));
  }

  static boolean isMemory(String name) {
    return name.endsWith("/" + ClientMemory.KEY);
  }

  /** Adds an owner. */
  public void retain() {
    owners.incrementAndGet();
  }

  @Override
  public void close() {
    if (owners.decrementAndGet() == 0) {
      files.values().forEach(file -> UncheckedIo.run(() -> Files.deleteIfExists(file)));
    }
  }
}
