package dev.garrison.cluster.node;

import com.google.common.base.Splitter;
import com.google.common.hash.Hashing;
import com.google.common.io.MoreFiles;
import com.google.protobuf.ByteString;
import dev.garrison.cluster.wire.FileLists;
import dev.garrison.cluster.wire.proto.FileList;
import dev.garrison.cluster.wire.proto.ListedFile;
import dev.garrison.core.Reason;
import dev.garrison.core.UserException;
import dev.garrison.core.files.Durable;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/**
 * A node's copy of a file or folder of the server's, named by its hash. It gets that name only when
 * it is whole and verified, so nodes can share a cache. One thread at a time.
 */
final class CachedCopy implements AutoCloseable {
  private static final Logger LOG = LogManager.getLogger();
  private static final String UNFINISHED = "new-";

  /** Readers tell formats by it. */
  private static final Pattern EXTENSION = Pattern.compile("(?i)\\.[a-z0-9]{1,10}(\\.gz)?\\z");

  private final String name;
  private final FileList list;
  private final Path place;
  private Optional<Path> aside = Optional.empty();
  private int index;
  private long written;

  /**
   * Touches no file yet.
   *
   * @param name its path at the server
   * @throws UserException if the list is too large, or would lead out of the cache
   */
  CachedCopy(Path cache, String name, FileList list) {
    boolean single = list.getFilesCount() == 1 && list.getFiles(0).getName().isEmpty();
    if (!FileLists.isWithinLimits(list)
        || FileLists.bytes(list) == 0
        || !(single || list.getFilesList().stream().allMatch(CachedCopy::staysInside))) {
      throw new UserException(name + ": the server's list of its files is invalid");
    }
    this.name = name;
    this.list = list;
    this.place =
        cache.resolve(
            Hashing.sha256().hashBytes(list.toByteArray())
                + EXTENSION.matcher(name).results().map(MatchResult::group).findFirst().orElse(""));
  }

  private static boolean staysInside(ListedFile file) {
    return Splitter.on('/')
        .splitToStream(file.getName())
        .noneMatch(part -> part.isEmpty() || part.startsWith("."));
  }

  Path place() {
    return place;
  }

  /** Whether a path has exactly the server's contents. */
  boolean isAt(Path path) {
    try {
      return FileLists.of(path).equals(Optional.of(list));
    } catch (IOException | UncheckedIOException e) {
      LOG.debug("{} is no copy", path, e);
      return false;
    }
  }

  /** Prepares to receive it. */
  void begin() throws IOException {
    Path cache = Durable.createFolders(place.getParent(), Durable.permissions("rwx------"));
    // What killed nodes left behind; no transfer takes a day
    try (DirectoryStream<Path> others = Files.newDirectoryStream(cache, UNFINISHED + "*")) {
      for (Path other : others) {
        if (other.toFile().lastModified()
            < Instant.now().minus(Duration.ofDays(1)).toEpochMilli()) {
          remove(other);
        }
      }
    }
    File disk = cache.toFile();
    if (disk.getTotalSpace() > 0 && disk.getUsableSpace() < FileLists.bytes(list)) {
      throw new IOException(
          "it needs %d bytes, and %d are free"
              .formatted(FileLists.bytes(list), disk.getUsableSpace()));
    }
    aside = Optional.of(Files.createTempDirectory(cache, UNFINISHED));
    for (ListedFile file : list.getFilesList()) {
      Path path = unfinished().resolve(file.getName());
      MoreFiles.createParentDirectories(path);
      Files.createFile(path, Durable.ownerOnly());
    }
    skipWholeFiles();
  }

  /**
   * Stores the next part; returns whether the copy is in its place now.
   *
   * @throws UserException if it cannot be stored, or is not what was offered
   */
  boolean add(ByteString part) {
    ListedFile file = list.getFiles(index);
    checkUnchanged(!part.isEmpty() && part.size() <= file.getSize() - written);
    try {
      Files.write(
          unfinished().resolve(file.getName()), part.toByteArray(), StandardOpenOption.APPEND);
      written += part.size();
      skipWholeFiles();
      if (index < list.getFilesCount()) {
        return false;
      }
      checkUnchanged(isAt(unfinished()));
      publish();
      return true;
    } catch (IOException e) {
      throw unstored(e);
    }
  }

  private Path unfinished() {
    return aside.orElseThrow().resolve("copy");
  }

  private void skipWholeFiles() {
    while (index < list.getFilesCount() && written == list.getFiles(index).getSize()) {
      index++;
      written = 0;
    }
  }

  private void checkUnchanged(boolean same) {
    if (!same) {
      throw new UserException(
          name + ": was changed or removed at the server during the run; restore it there");
    }
  }

  private void publish() throws IOException {
    if (Files.isDirectory(place) && !isAt(place)) {
      remove(place);
    }
    try {
      Durable.publish(unfinished(), place);
    } catch (IOException e) {
      // Another node may have been faster
      if (!isAt(place)) {
        throw e;
      }
    }
    LOG.info("received {} as {}", name, place);
  }

  UserException unstored(IOException cause) {
    return new UserException(
        "%s: cannot be stored in %s: %s; free space, or give the node another XDG_CACHE_HOME"
            .formatted(name, place.getParent(), Reason.of(cause)),
        cause);
  }

  private static void remove(Path path) {
    try {
      Durable.discard(path);
    } catch (IOException e) {
      if (Files.exists(path)) {
        LOG.warn("{} cannot be removed: {}", path, Reason.of(e));
      }
    }
  }

  /** Removes what is unfinished. */
  @Override
  public void close() {
    aside.ifPresent(CachedCopy::remove);
    aside = Optional.empty();
  }
}
