package dev.garrison.runner.state;

import com.google.common.collect.ImmutableSortedMap;
import com.google.common.hash.Hashing;
import com.google.common.hash.HashingOutputStream;
import com.google.common.io.MoreFiles;
import dev.garrison.aggregators.python.ClientMemory;
import dev.garrison.core.files.Json;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/**
 * A checkpoint's third file: a ZIP archive with an entry for each worker that remembers something
 * in Python. The checkpoint lists the entries, and has the archive's SHA-256.
 */
final class MemoryArchive {
  private static final String DIGEST = "client-memories-sha256";

  /** So that equal contents give equal bytes. */
  private static final LocalDateTime NO_TIME = LocalDateTime.of(2000, 1, 1, 0, 0);

  private MemoryArchive() {}

  /**
   * Writes the archive, unless the checkpoint has no memories.
   *
   * @return the checkpoint as it is to be stored, with the same vectors; not to be closed
   */
  static Checkpoint write(Checkpoint checkpoint, Path archive) throws IOException {
    Map<String, Path> files = MemoryFiles.in(checkpoint.values());
    if (files.isEmpty()) {
      return checkpoint;
    }
    Map<String, String> values = new TreeMap<>(checkpoint.values());
    HashingOutputStream out =
        new HashingOutputStream(Hashing.sha256(), Files.newOutputStream(archive));
    try (ZipOutputStream zip = new ZipOutputStream(new BufferedOutputStream(out, 1 << 16))) {
      // Weights hardly shrink
      zip.setLevel(Deflater.NO_COMPRESSION);
      for (Map.Entry<String, Path> file : files.entrySet()) {
        ZipEntry entry = new ZipEntry(file.getKey());
        entry.setTimeLocal(NO_TIME);
        zip.putNextEntry(entry);
        Files.copy(file.getValue(), zip);
        values.put(file.getKey(), Json.COMPACT.text(true));
      }
    }
    values.put(DIGEST, Json.COMPACT.text(out.hash().toString()));
    return withValues(checkpoint, values);
  }

  /**
   * Returns a stored checkpoint whose memories name their archive. It takes over the vectors.
   *
   * @throws IOException if the archive is missing, damaged or another checkpoint's
   */
  static Checkpoint attach(Checkpoint stored, Path archive) throws IOException {
    if (!stored.values().containsKey(DIGEST)) {
      return stored;
    }
    String digest = MoreFiles.asByteSource(archive).hash(Hashing.sha256()).toString();
    if (!stored.values().get(DIGEST).equals(Json.COMPACT.text(digest))) {
      throw new IOException(archive.getFileName() + " is damaged, or belongs to another run");
    }
    String file = archive.toAbsolutePath().toString();
    Map<String, String> values = new TreeMap<>(stored.values());
    values.replaceAll((name, json) ->
        MemoryFiles.isMemory(name) ? Json.COMPACT.text(new ClientMemory.Stored(file, name)) : json);
    return withValues(stored, values);
  }

  private static Checkpoint withValues(Checkpoint checkpoint, Map<String, String> values) {
    return new Checkpoint(
        checkpoint.step(),
        checkpoint.run(),
        checkpoint.vectors(),
        ImmutableSortedMap.copyOf(values));
  }
}
