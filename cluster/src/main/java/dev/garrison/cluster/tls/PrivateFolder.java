package dev.garrison.cluster.tls;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.io.MoreFiles;
import com.sun.security.auth.module.UnixSystem;
import dev.garrison.core.UserException;
import dev.garrison.core.files.Durable;
import dev.garrison.core.files.ProcessLock;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;

/**
 * A folder for secrets, with mode 0700. Its files have mode 0600 and are written atomically. Files
 * that belong to another user, or that others may access, are rejected, since they may be known to
 * others or forged.
 *
 * @param path of the folder
 * @param owner id of the user who must own it
 */
public record PrivateFolder(Path path, long owner) {
  private static final boolean POSIX =
      FileSystems.getDefault().supportedFileAttributeViews().contains("posix");

  /** A folder that the user of this process must own. */
  public PrivateFolder(Path path) {
    this(path, POSIX ? new UnixSystem().getUid() : 0);
  }

  /** Creates the folder if necessary, and checks whose it is. */
  public void create() throws IOException {
    Durable.createFolders(path.getParent());
    Durable.createFolders(path, Durable.permissions("rwx------"));
    check(path);
  }

  /** Like {@link #create}, and makes an empty folder private first. */
  public void adopt() throws IOException {
    if (POSIX && Files.isDirectory(path) && MoreFiles.listFiles(path).isEmpty()) {
      Files.setPosixFilePermissions(path, PosixFilePermissions.fromString("rwx------"));
    }
    create();
  }

  /** Creates the folder if necessary, and keeps other users out until the result is closed. */
  public Closeable exclusive() throws IOException {
    create();
    return ProcessLock.acquire(
        path.resolve("lock"), ProcessLock.Mode.EXCLUSIVE, Durable.ownerOnly());
  }

  /**
   * @return empty if there is no such file
   * @throws UserException if the file or the folder belongs to another user, or others have access
   *     to it
   */
  Optional<byte[]> read(String name) throws IOException {
    Path file = path.resolve(name);
    try {
      if (!Files.exists(file)) {
        revalidate(path.toAbsolutePath().getParent());
        revalidate(path);
      }
      check(path);
      check(file);
      return Optional.of(Files.readAllBytes(file));
    } catch (NoSuchFileException e) {
      return Optional.empty();
    }
  }

  /**
   * An NFS client remembers that a name was absent, until its folder is opened again; see nfs(5).
   */
  private static void revalidate(Path folder) throws IOException {
    if (folder != null && Files.isDirectory(folder) && Files.isReadable(folder)) {
      Files.newDirectoryStream(folder).close();
    }
  }

  /** The text of a file; empty if there is none. Refuses what {@link #read} does. */
  public Optional<String> readText(String name) throws IOException {
    return read(name).map(bytes -> new String(bytes, UTF_8));
  }

  /** Replaces a file at once, and returns when the disk has it. */
  public void writeText(String name, String text) throws IOException {
    write(name, text.getBytes(UTF_8));
  }

  void write(String name, byte[] bytes) throws IOException {
    Durable.writePrivate(path.resolve(name), bytes);
  }

  /** Sets the folder's modification time to now. */
  void touch() throws IOException {
    Files.setLastModifiedTime(path, FileTime.from(Instant.now()));
  }

  private void check(Path place) throws IOException {
    if (!POSIX) {
      return;
    }
    int found = (Integer) Files.getAttribute(place, "unix:uid");
    if (Integer.toUnsignedLong(found) != owner) {
      throw new UserException(
          place
              + ": belongs to "
              + Files.getOwner(place)
              + ", who may know it; make your own by deploying, or copy it as yourself");
    }
    Set<PosixFilePermission> permissions = Files.getPosixFilePermissions(place);
    for (PosixFilePermission permission : permissions) {
      if (!permission.name().startsWith("OWNER_")) {
        throw new UserException(
            place
                + ": others than its owner have access ("
                + PosixFilePermissions.toString(permissions)
                + "); if nobody used it, chmod go= "
                + place
                // A file system without modes shows all permissions
                + (permissions.size() == PosixFilePermission.values().length
                    ? "; where chmod has no effect, as in WSL's /mnt/c, use a Linux folder"
                    : ""));
      }
    }
  }
}
