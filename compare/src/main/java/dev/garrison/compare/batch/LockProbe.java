package dev.garrison.compare.batch;

import dev.garrison.core.UserException;
import dev.garrison.core.files.ProcessLock;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * Tests whether file locks hold between machines. A sweep holds a shared lock; a process of it that
 * can still lock the file exclusively sees none of the others' locks.
 */
public final class LockProbe {
  private LockProbe() {}

  /** Locks the probe of a list of runs, until the result is closed. */
  static ProcessLock hold(Path list) throws IOException {
    return ProcessLock.acquire(file(list), ProcessLock.Mode.SHARED);
  }

  /** Refuses to work on a list unless its sweep's lock is seen. */
  public static void check(Path list) throws IOException {
    try (FileChannel channel =
        FileChannel.open(file(list), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
      // A byte of its own, or two processes of one machine could take each other for the sweep
      if (channel.tryLock(ProcessHandle.current().pid(), 1, false) != null) {
        throw new UserException(
                list.getParent()
                    + ": the sweep's file lock is not seen here, so it has ended, or locks do not hold across machines")
            .withRemedy(
                "mount Lustre with flock and NFS without nolock or local_lock, or sweep on one machine");
      }
    }
  }

  private static Path file(Path list) {
    return list.resolveSibling("." + list.getFileName() + ".lock");
  }
}
