package dev.garrison.core.files;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.collect.Maps;
import com.google.common.hash.Hashing;
import com.google.common.io.MoreFiles;
import dev.garrison.core.UserException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * The SHA-256 digests of the files in a run's folder or an export, by which readers notice damage
 * that leaves a file valid. They do not stop a forger. A file without a digest passes, as in the
 * folders of earlier releases. Python's {@code _digests.py} reads them too.
 *
 * <p>Weights are covered through their index file, whose checksums TensorFlow verifies as it reads.
 * Thread-safe.
 */
public final class FileDigests {
  /** The file that holds them. */
  public static final String FILE = "digests.json";

  /** The index file of an export's weights. */
  public static final String EXPORTED_WEIGHTS = "variables/variables.index";

  private record Stored(Map<String, String> sha256) {}

  private static final StoredJson<Stored> JSON =
      new StoredJson<>(
          Stored.class, StoredFormat.DIGESTS, Json.INDENTED, "restore it, or delete it");

  private FileDigests() {}

  /** Records the digests of those of the named files that exist, and keeps all others. */
  public static void record(Path dir, List<String> names) throws IOException {
    record(dir, Maps.toMap(names, dir::resolve));
  }

  /** The same for files that may lie elsewhere until they are moved to these names. */
  public static synchronized void record(Path dir, Map<String, Path> files) throws IOException {
    Map<String, String> digests = intact(dir);
    for (Map.Entry<String, Path> file : files.entrySet()) {
      if (Files.isRegularFile(file.getValue())) {
        digests.put(file.getKey(), digest(file.getValue()));
      }
    }
    JSON.write(dir.resolve(FILE), new Stored(digests));
  }

  /** Records a new export's files and weights, and the weights of the exports within it. */
  public static void recordAll(Path dir) throws IOException {
    List<String> names = new ArrayList<>(List.of(EXPORTED_WEIGHTS));
    for (Path file : MoreFiles.listFiles(dir)) {
      String name = file.getFileName().toString();
      names.add(Files.isDirectory(file) ? name + "/" + EXPORTED_WEIGHTS : name);
    }
    names.remove(FILE);
    record(dir, names);
  }

  /** Removes the digests of files that are about to change. */
  public static synchronized void forget(Path dir, List<String> names) throws IOException {
    Map<String, String> digests = intact(dir);
    if (digests.keySet().removeAll(names)) {
      JSON.write(dir.resolve(FILE), new Stored(digests));
    }
  }

  /**
   * Checks the named files against their digests.
   *
   * @throws UserException if one has changed or is missing
   */
  public static void check(Path dir, List<String> names) {
    Map<String, String> digests = read(dir);
    for (String name : names) {
      Path file = dir.resolve(name);
      if (!digests.containsKey(name)) {
        continue;
      }
      if (!Files.isRegularFile(file)) {
        throw refusal(file, "is missing", dir);
      }
      if (!UncheckedIo.read(file, () -> digest(file)).equals(digests.get(name))) {
        throw refusal(file, "is damaged or was edited", dir);
      }
    }
  }

  /**
   * Returns the names of the files that have a digest.
   *
   * @throws UserException if the file of digests is damaged
   */
  public static Set<String> names(Path dir) {
    return read(dir).keySet();
  }

  private static Map<String, String> read(Path dir) {
    return JSON.find(dir.resolve(FILE)).map(Stored::sha256).orElse(Map.of());
  }

  /** Returns whether a file that a reader can do without is as it was written. */
  public static boolean isUnchanged(Path file) throws IOException {
    String recorded = intact(file.toAbsolutePath().getParent()).get(file.getFileName().toString());
    return recorded == null || (Files.isRegularFile(file) && recorded.equals(digest(file)));
  }

  private static UserException refusal(Path file, String problem, Path dir) {
    return new UserException(
        "%s: %s; restore it, or delete %s to accept your own change"
            .formatted(file, problem, dir.resolve(FILE)));
  }

  /** Returns a modifiable copy of the digests, which is empty if their file is damaged. */
  private static Map<String, String> intact(Path dir) throws IOException {
    Path file = dir.resolve(FILE);
    Map<String, String> digests = new TreeMap<>();
    if (Files.isRegularFile(file)) {
      JSON.parseIntact(file, new String(Files.readAllBytes(file), UTF_8))
          .ifPresent(stored -> digests.putAll(stored.sha256));
    }
    return digests;
  }

  private static String digest(Path file) throws IOException {
    return MoreFiles.asByteSource(file).hash(Hashing.sha256()).toString();
  }
}
