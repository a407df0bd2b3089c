package dev.garrison.compare.sweep.store;

import com.google.common.io.MoreFiles;
import com.google.gson.JsonObject;
import dev.garrison.compare.assessment.Assessment;
import dev.garrison.core.files.Durable;
import dev.garrison.runner.process.FolderLock;
import dev.garrison.runner.stored.SavedRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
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

  /** Begins the first line of each attempt in the log. */
  public static final String ATTEMPT = "info: attempt of ";

  private static final String TRACE = "trace.txt";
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
      JsonObject machine) {
    /** A score of runs without files: the greatest accuracy of all evaluations. */
    public static final String BEST = "best-accuracy";

    /** In runs without files, begins the key of any other score's best value of all evaluations. */
    public static final String BEST_OF = "best-";

    /** A score of runs without files: the number of steps without an update. */
    public static final String SKIPPED = "skipped";

    /** A score of runs without files: 1 if most steps were skipped, and otherwise absent. */
    public static final String SKIPPED_MOST = "skipped-most";

    /** A score of runs without files: the mean time of the defence in a step. */
    public static final String DEFENCE_MS = "defence-ms";

    /** The only score of a command: its exit status. */
    public static final String STATUS = "status";

    /** The result of a run without files, or of a command, that began at a {@code nanoTime}. */
    static Result since(long start, long step, Map<String, Double> scores) {
      return new Result(
          step, scores.isEmpty(), scores, (System.nanoTime() - start) / 1e9, 0, new JsonObject());
    }
  }

  /** Whether it has a result. */
  public boolean isDone() {
    return Files.exists(folder.resolve(RESULT));
  }

  /** Whether it has a folder of the runner's. */
  public boolean isBegun() {
    return Files.exists(folder.resolve(SavedRun.FILE));
  }

  /** Whether it has neither a result nor a failure. */
  public boolean isOpen() {
    return !isDone() && !Files.exists(folder.resolve(FAILURE));
  }

  /**
   * As {@link #isOpen}, but lists the folder: NFS remembers for up to a minute that a file was
   * absent, unless its folder is opened again.
   */
  public boolean isStillOpen() throws IOException {
    return Collections.disjoint(
        MoreFiles.listFiles(folder), List.of(folder.resolve(RESULT), folder.resolve(FAILURE)));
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
   * Of a failed run without files: its stack trace, which may be blank; empty for a user's mistake.
   */
  public Optional<String> trace() throws IOException {
    Path file = folder.resolve(TRACE);
    return Files.exists(file) ? Optional.of(Files.readString(file)) : Optional.empty();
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
    return FolderLock.tryLock(Durable.createFolders(folder.resolve(".claim")));
  }

  void finish(Result result) throws IOException {
    JsonFiles.write(folder.resolve(RESULT), result);
  }

  void fail(String reason) throws IOException {
    Durable.write(folder.resolve(FAILURE), reason + "\n");
  }

  void fail(String reason, String trace) throws IOException {
    Durable.write(folder.resolve(TRACE), trace);
    fail(reason);
  }

  /** A finished run's scores on its validation examples, or else on its test examples. */
  public Assessment assessment(boolean validation) {
    Result result = result();
    return result.diverged()
        ? Assessment.DIVERGED
        : Assessment.read(folder(), result.scores(), validation);
  }
}
