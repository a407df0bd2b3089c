package dev.garrison.tools.sweep.store;

import com.google.gson.JsonObject;
import dev.garrison.runner.internal.DurableFiles;
import dev.garrison.runner.internal.FolderLock;
import dev.garrison.runner.internal.SavedRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/**
 * The folder of one run. Whoever holds its claim makes the run; the claim ends with its process.
 * Any thread.
 *
 * @param folder need not exist
 */
public record StoredRun(Path folder) {
  /** What the run printed. */
  public static final String LOG = "log.txt";

  private static final String MANIFEST = "manifest.json";
  private static final String RESULT = "result.json";
  private static final String FAILURE = "failure.txt";

  /**
   * How a run ended.
   *
   * @param scores of the last model, named as in {@code eval}; none if it diverged
   * @param seconds of the attempt that finished it
   * @param proposalBytes that one proposal has on the wire
   * @param machine that made it
   */
  public record Result(
      long step,
      boolean diverged,
      Map<String, Double> scores,
      double seconds,
      long proposalBytes,
      JsonObject machine) {}

  /** Whether it has a result. */
  public boolean isDone() {
    return Files.exists(folder.resolve(RESULT));
  }

  /** Whether it has a folder of the runner's. */
  public boolean isBegun() {
    return Files.exists(folder.resolve(SavedRun.FILE));
  }

  boolean isOpen() {
    return !isDone() && !Files.exists(folder.resolve(FAILURE));
  }

  /** One word for people. */
  public String state() {
    return isDone()
        ? (result().diverged() ? "diverged" : "done")
        : !isOpen() ? "failed" : isBegun() ? "begun" : "waiting";
  }

  /** What the run is. */
  public Manifest manifest() {
    return JsonFiles.read(folder.resolve(MANIFEST), Manifest.class);
  }

  /** The result of a run that is done. */
  public Result result() {
    return JsonFiles.read(folder.resolve(RESULT), Result.class);
  }

  /** Why its last attempt failed, if it did. */
  public Optional<String> failure() throws IOException {
    try {
      return Optional.of(Files.readString(folder.resolve(FAILURE)).strip());
    } catch (NoSuchFileException e) {
      return Optional.empty();
    }
  }

  /**
   * Asks for the run, also after a failure. Until it is done, it takes the latest options: plugins
   * may have moved.
   */
  void order(Manifest manifest) throws IOException {
    if (!Files.exists(folder.resolve(MANIFEST))
        || (!isDone() && !manifest().options().equals(manifest.options()))) {
      JsonFiles.write(folder.resolve(MANIFEST), manifest);
    }
    Files.deleteIfExists(folder.resolve(FAILURE));
  }

  /** Not the runner's own lock, which it takes and gives up by itself. */
  Optional<FolderLock> claim() throws IOException {
    return FolderLock.tryLock(Files.createDirectories(folder.resolve(".claim")));
  }

  void finish(Result result) throws IOException {
    JsonFiles.write(folder.resolve(RESULT), result);
  }

  void fail(String reason) throws IOException {
    DurableFiles.write(folder.resolve(FAILURE), reason + "\n");
  }
}
