package dev.garrison.core.files;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import dev.garrison.core.Reason;
import java.io.IOException;
import java.nio.channels.ClosedByInterruptException;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Changes files so that the change survives a power cut once the method has returned. A name is
 * stored in its folder, so each method syncs that too. Any thread; an interrupt stays pending.
 */
public final class Durable {
  private Durable() {}

  /**
   * Replaces a file whole or not at all, and creates its folder if necessary. The caller keeps
   * other writers of the file out.
   *
   * @throws IOException naming the file; no temporary file remains
   */
  public static void write(Path file, byte[] content) throws IOException {
    createFolders(parent(file));
    Path temporary = temporary(file);
    // Not through a link that somebody has left there
    if (Files.isSymbolicLink(temporary)) {
      Files.delete(temporary);
    }
    replace(file, temporary, content);
  }

  /** Replaces a file with a text in UTF-8, in the same way. */
  public static void write(Path file, String text) throws IOException {
    write(file, text.getBytes(UTF_8));
  }

  /**
   * Replaces a file in an existing folder with one that only its owner may read. Of several
   * simultaneous writers, one wins.
   */
  public static void writePrivate(Path file, byte[] content) throws IOException {
    replace(file, Files.createTempFile(parent(file), "new-", "", ownerOnly()), content);
  }

  /** The same for a sole writer, whose fixed temporary name keeps crashes from piling up files. */
  public static void writePrivate(Path file, Path temporary, byte[] content) throws IOException {
    Files.newByteChannel(temporary, Set.of(CREATE, WRITE), ownerOnly()).close();
    replace(file, temporary, content);
  }

  private static void replace(Path file, Path temporary, byte[] content) throws IOException {
    try {
      Files.write(temporary, content);
      publish(temporary, file);
    } catch (IOException e) {
      throw Reason.at(file, e);
    } finally {
      Files.deleteIfExists(temporary);
    }
  }

  /** The attributes of a new file that only its owner may read and write. */
  public static FileAttribute<?>[] ownerOnly() {
    return permissions("rw-------");
  }

  /** Permissions like {@code rwx------} as attributes; none where the system has no such thing. */
  public static FileAttribute<?>[] permissions(String permissions) {
    return FileSystems.getDefault().supportedFileAttributeViews().contains("posix")
        ? new FileAttribute<?>[] {
          PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(permissions))
        }
        : new FileAttribute<?>[0];
  }

  /** A temporary name in a file's folder, to write to before {@link #publish}. */
  public static Path temporary(Path file) {
    return file.resolveSibling("." + file.getFileName() + ".tmp");
  }

  /** Gives a completely written file or folder its final name. */
  public static void publish(Path temporary, Path target) throws IOException {
    sync(temporary);
    move(temporary, target);
  }

  /** Atomically renames what is on the disk already, and returns the new name. */
  public static Path move(Path from, Path to) throws IOException {
    Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
    syncFolder(parent(to));
    if (!parent(from).equals(parent(to))) {
      syncFolder(parent(from));
    }
    return to;
  }

  /** Deletes a file if it exists. */
  public static void delete(Path file) throws IOException {
    if (Files.deleteIfExists(file)) {
      syncFolder(parent(file));
    }
  }

  /**
   * Deletes a file, or a folder with all in it, if it exists. Links are not followed. This alone
   * syncs nothing, so a power cut may bring back what was there.
   */
  public static void discard(Path path) throws IOException {
    if (Files.exists(path, LinkOption.NOFOLLOW_LINKS)) {
      MoreFiles.deleteRecursively(path, RecursiveDeleteOption.ALLOW_INSECURE);
    }
  }

  /** Creates a folder and its missing parents, all with the given attributes, and returns it. */
  public static Path createFolders(Path folder, FileAttribute<?>... attributes) throws IOException {
    List<Path> missing =
        Stream.iterate(
                folder.toAbsolutePath(),
                one -> one != null && !Files.isDirectory(one),
                Path::getParent)
            .toList();
    if (!missing.isEmpty()) {
      Files.createDirectories(folder, attributes);
    }
    for (Path created : missing) {
      // The JDK need not create the "a" of "a/../b"
      if (Files.isDirectory(created)) {
        syncFolder(created.getParent());
      }
    }
    return folder;
  }

  /** Forces a file, or a folder with all in it, to the disk. Links in a folder are not followed. */
  public static void sync(Path path) throws IOException {
    if (!Files.isDirectory(path)) {
      force(path, Files.isWritable(path) ? WRITE : READ);
      return;
    }
    for (Path entry : MoreFiles.listFiles(path)) {
      if (!Files.isSymbolicLink(entry)) {
        sync(entry);
      }
    }
    syncFolder(path);
  }

  /**
   * Forces a folder's names to the disk. That is impossible, and skipped, if the user may not list
   * the folder, and on some network file systems.
   */
  public static void syncFolder(Path folder) throws IOException {
    try {
      force(folder, READ);
    } catch (IOException e) {
      if (!(e instanceof AccessDeniedException) && !meansUnsupported(e)) {
        throw e;
      }
    }
  }

  /**
   * Java gives only an error's translated text, so this compares with a file that has no sync.
   * ENOTSUP has no such file, and is known only in English. EIO may mean lost data, and stays an
   * error.
   */
  static boolean meansUnsupported(IOException failure) {
    if ("Operation not supported".equals(failure.getMessage())) {
      return true;
    }
    try {
      force(Path.of("/dev/null"), READ);
      return false;
    } catch (IOException unsupported) {
      return Objects.equals(failure.getMessage(), unsupported.getMessage());
    }
  }

  /** On macOS, a channel also flushes the drive's cache, which {@code FileDescriptor} does not. */
  private static void force(Path path, OpenOption access) throws IOException {
    try (FileChannel channel = FileChannel.open(path, access)) {
      channel.force(true);
    } catch (ClosedByInterruptException e) {
      Thread.interrupted();
      try {
        force(path, access);
      } finally {
        Thread.currentThread().interrupt();
      }
    }
  }

  private static Path parent(Path path) {
    return path.toAbsolutePath().getParent();
  }
}
