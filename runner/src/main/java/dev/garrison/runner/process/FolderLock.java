package dev.garrison.runner.process;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.Splitter;
import dev.garrison.core.Reason;
import dev.garrison.core.files.ProcessLock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/**
 * Locks a folder for one user at a time, until the lock is closed or the process ends in any way.
 * The lock's file stays in the folder: if it were deleted, two processes could each lock a file of
 * their own. Any thread.
 */
public final class FolderLock implements AutoCloseable {
  /** The name of the lock's file. */
  public static final String FILE = ".lock";

  private static final Logger LOG = LogManager.getLogger();

  /** A sweep locks thousands of folders; one warning about their locks is enough. */
  private static final AtomicBoolean WARNED = new AtomicBoolean();

  private static final Path MOUNTS = Path.of("/proc/self/mounts");
  private static final Set<String> LOCAL_LOCK_OPTIONS =
      Set.of("localflock", "nolock", "local_lock=all", "local_lock=posix", "nobrl");

  private final ProcessLock lock;

  private FolderLock(ProcessLock lock) {
    this.lock = lock;
  }

  /**
   * Locks an existing folder. If the file system has no locks, excludes only other users in this
   * process, and logs a warning.
   *
   * @return empty if the folder is already locked
   * @throws IOException if the lock's file cannot be opened
   */
  public static Optional<FolderLock> tryLock(Path folder) throws IOException {
    Path real = folder.toRealPath();
    Optional<String> local = WARNED.get() ? Optional.empty() : localLockOption(real);
    if (local.isPresent()) {
      warnOnce(
          folder,
          "is mounted with %s, so its locks hold on this machine only; let no other machine use it"
              .formatted(local.get()));
    }
    return ProcessLock.tryAcquire(
            real.resolve(FILE),
            ProcessLock.Mode.EXCLUSIVE,
            e ->
                warnOnce(
                    folder, "cannot be locked (" + Reason.of(e) + "); let no other run use it"))
        .map(FolderLock::new);
  }

  private static void warnOnce(Path folder, String problem) {
    if (!WARNED.getAndSet(true)) {
      LOG.warn("{}: {}", folder, problem);
    }
  }

  @Override
  public void close() throws IOException {
    lock.close();
  }

  /**
   * Returns the mount option with which a network file system keeps the locks of a real path to one
   * machine. It is empty if there is none, or if the system does not tell.
   */
  static Optional<String> localLockOption(Path folder) throws IOException {
    return Files.isReadable(MOUNTS)
        ? localLockOption(folder, new String(Files.readAllBytes(MOUNTS), UTF_8))
        : Optional.empty();
  }

  static Optional<String> localLockOption(Path folder, String mounts) {
    String deepest = "";
    String options = "";
    for (String line : mounts.lines().toList()) {
      List<String> fields = Splitter.on(' ').splitToList(line);
      String point = (fields.get(1).replace("\\040", " ") + "/").replace("//", "/");
      if ((folder + "/").startsWith(point) && point.length() >= deepest.length()) {
        deepest = point;
        options = fields.get(3);
      }
    }
    return Splitter.on(',').splitToStream(options).filter(LOCAL_LOCK_OPTIONS::contains).findFirst();
  }
}
