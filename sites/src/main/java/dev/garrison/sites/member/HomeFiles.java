package dev.garrison.sites.member;

import dev.garrison.cluster.tls.PrivateFolder;
import dev.garrison.core.Reason;
import dev.garrison.core.UserException;
import dev.garrison.core.files.Durable;
import dev.garrison.core.files.ProcessLock;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Set;
import org.apache.logging.log4j.LogManager;

/** What the readers and writers of a home's records share. */
public final class HomeFiles {
  private HomeFiles() {}

  /** Whether a Java or Python site has used the folder. */
  static boolean isHome(Path dir) {
    return Files.exists(dir.resolve(SiteHome.FILE)) || Files.exists(dir.resolve(SiteLog.FILE));
  }

  /**
   * Whether a site replaces or appends to this entry of its home. Models are moved aside instead.
   */
  public static boolean isRecord(Path entry) {
    return entry.endsWith(SiteHome.FILE)
        || entry.endsWith(SiteLog.FILE)
        || entry.endsWith(DataVersion.FILE);
  }

  static PrivateFolder existing(Path dir) {
    if (!isHome(dir)) {
      throw UserException.option(
          "home", dir, "is not a site's home; name the folder that the site joined with");
    }
    return new PrivateFolder(dir.toAbsolutePath());
  }

  /** Creates an empty private file unless it exists. It never replaces one that is in use. */
  static Path touch(PrivateFolder home, String name) throws IOException {
    Path file = home.path().resolve(name);
    if (!Files.exists(file)) {
      Files.newByteChannel(
              file,
              Set.of(StandardOpenOption.CREATE, StandardOpenOption.WRITE),
              Durable.ownerOnly())
          .close();
      Durable.syncFolder(home.path());
    }
    return file;
  }

  /**
   * Marks a home as in use until the result is closed.
   *
   * @param alone whether no other site may use it, which limits need in order to hold
   */
  static Closeable lock(PrivateFolder home, boolean alone) throws IOException {
    try {
      return acquire(home, alone);
    } catch (IOException e) {
      // Some network file systems have no locks
      if (alone) {
        throw UserException.option(
                "home",
                home.path(),
                "limits need a file lock, but: " + Reason.of(e) + "; move the home to a local disk")
            .because(e);
      }
      LogManager.getLogger().info("{} is used without a file lock: {}", home.path(), Reason.of(e));
      return () -> {};
    }
  }

  private static Closeable acquire(PrivateFolder home, boolean alone) throws IOException {
    return ProcessLock.tryAcquire(
            home.path().resolve("running"),
            alone ? ProcessLock.Mode.EXCLUSIVE : ProcessLock.Mode.SHARED,
            ProcessLock.Fallback.NONE,
            Durable.ownerOnly())
        .orElseThrow(() ->
            UserException.option(
                "home", home.path(), "another site is running with it; stop that one first"));
  }
}
