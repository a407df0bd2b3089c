package dev.garrison.runner.internal;

import dev.garrison.core.Reason;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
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

  /**
   * The folders that this process has locked. Static, because the operating system's locks also
   * belong to the process: it loses its lock on a file as soon as it closes any channel to that
   * file, so it must not open a second one.
   */
  private static final Set<Path> HELD = ConcurrentHashMap.newKeySet();

  /** A sweep locks thousands of folders; one warning of local locks is enough. */
  private static final AtomicBoolean WARNED = new AtomicBoolean();

  private final Path folder;
  private final FileChannel channel;

  private FolderLock(Path folder, FileChannel channel) {
    this.folder = folder;
    this.channel = channel;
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
    if (!WARNED.get()) {
      LocalLocks.option(real)
          .ifPresent(
              option -> {
                WARNED.set(true);
                LOG.warn(
                    "{}: is mounted with {}, so its locks hold on this machine only; let no other machine use it",
                    folder,
                    option);
              });
    }
    if (!HELD.add(real)) {
      return Optional.empty();
    }
    boolean locked = false;
    try {
      FileChannel channel =
          FileChannel.open(real.resolve(FILE), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
      locked = tryLock(folder, channel);
      if (locked) {
        return Optional.of(new FolderLock(real, channel));
      }
      channel.close();
      return Optional.empty();
    } finally {
      if (!locked) {
        HELD.remove(real);
      }
    }
  }

  private static boolean tryLock(Path folder, FileChannel channel) {
    try {
      return channel.tryLock() != null;
    } catch (OverlappingFileLockException e) {
      // This process has locked the folder under another name
      return false;
    } catch (IOException e) {
      LOG.warn("{}: cannot be locked ({}); let no other run use it", folder, Reason.of(e));
      return true;
    }
  }

  @Override
  public void close() throws IOException {
    try {
      channel.close();
    } finally {
      HELD.remove(folder);
    }
  }
}
