package dev.garrison.core.files;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLockInterruptionException;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A lock on a file, among processes and within this one, until it is closed or the process ends in
 * any way. It is not reentrant. The file is created if necessary, and stays: if it were deleted,
 * two processes could each lock a file of their own. Any thread.
 */
public final class ProcessLock implements Closeable {
  /** Whether several may hold the lock. */
  public enum Mode {
    SHARED,
    EXCLUSIVE
  }

  /** What happens on a file system without locks. */
  @FunctionalInterface
  public interface Fallback {
    Fallback NONE =
        failure -> {
          throw failure;
        };

    /** Throws, or returns to accept a lock that holds within this process only. */
    void accept(IOException failure) throws IOException;
  }

  private interface Attempt {
    boolean lock(FileChannel channel) throws IOException;
  }

  private static final class Holders {
    final Mode mode;

    /** Null while the first holder is asking the operating system. */
    @GuardedBy("GUARD")
    FileChannel channel;

    @GuardedBy("GUARD")
    int count = 1;

    Holders(Mode mode) {
      this.mode = mode;
    }
  }

  private static final Object GUARD = new Object();

  /**
   * Static, because the operating system's locks also belong to the process: it loses its lock on a
   * file as soon as it closes any channel to that file, so it must not open a second one.
   */
  @GuardedBy("GUARD")
  private static final Map<Path, Holders> HELD = new HashMap<>();

  private final Path file;

  @GuardedBy("GUARD")
  private boolean closed;

  private ProcessLock(Path file) {
    this.file = file;
  }

  /** Waits for the lock. */
  public static ProcessLock acquire(Path file, Mode mode, FileAttribute<?>... attributes)
      throws IOException {
    Attempt attempt = channel -> channel.lock(0, Long.MAX_VALUE, mode == Mode.SHARED) != null;
    return take(file, mode, true, attempt, attributes).orElseThrow();
  }

  /** Takes the lock; empty if another holder is in the way. */
  public static Optional<ProcessLock> tryAcquire(
      Path file, Mode mode, Fallback fallback, FileAttribute<?>... attributes) throws IOException {
    Attempt attempt =
        channel -> {
          try {
            return channel.tryLock(0, Long.MAX_VALUE, mode == Mode.SHARED) != null;
          } catch (OverlappingFileLockException underAnotherName) {
            return false;
          } catch (IOException e) {
            fallback.accept(e);
            return true;
          }
        };
    return take(file, mode, false, attempt, attributes);
  }

  private static Optional<ProcessLock> take(
      Path name, Mode mode, boolean waiting, Attempt attempt, FileAttribute<?>[] attributes)
      throws IOException {
    Path file = name.toAbsolutePath().getParent().toRealPath().resolve(name.getFileName());
    synchronized (GUARD) {
      while (HELD.containsKey(file)) {
        Holders others = HELD.get(file);
        boolean compatible = mode == Mode.SHARED && others.mode == Mode.SHARED;
        if (compatible && others.channel != null) {
          others.count++;
          return Optional.of(new ProcessLock(file));
        }
        if (!compatible && !waiting) {
          return Optional.empty();
        }
        try {
          GUARD.wait();
        } catch (InterruptedException e) {
          Thread.currentThread().interrupt();
          throw new FileLockInterruptionException();
        }
      }
      HELD.put(file, new Holders(mode));
    }
    ProcessLock lock = new ProcessLock(file);
    FileChannel channel = null;
    boolean locked = false;
    try {
      channel = FileChannel.open(file, Set.of(CREATE, READ, WRITE), attributes);
      locked = attempt.lock(channel);
      return locked ? Optional.of(lock) : Optional.empty();
    } finally {
      synchronized (GUARD) {
        HELD.get(file).channel = channel;
        GUARD.notifyAll();
        if (!locked) {
          lock.close();
        }
      }
    }
  }

  @Override
  public void close() throws IOException {
    synchronized (GUARD) {
      if (closed) {
        return;
      }
      closed = true;
      Holders holders = HELD.get(file);
      if (--holders.count == 0) {
        HELD.remove(file);
        GUARD.notifyAll();
        if (holders.channel != null) {
          holders.channel.close();
        }
      }
    }
  }
}
