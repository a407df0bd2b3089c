package dev.garrison.experiments.datasets;

import com.google.common.hash.Hashing;
import com.google.common.io.ByteSource;
import com.google.common.io.MoreFiles;
import dev.garrison.core.Reason;
import dev.garrison.core.UserException;
import dev.garrison.core.files.Durable;
import dev.garrison.core.text.UserBytes;
import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.zip.GZIPInputStream;
import java.util.zip.InflaterInputStream;
import java.util.zip.ZipException;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/**
 * TFRecord files in TensorFlow's two compressions, GZIP and ZLIB. Training reads records in random
 * order, which a compressed file does not allow, so such a file is unpacked once into the cache.
 */
final class CompressedRecords {
  /** A regular expression for what a compressed file's name may end in. */
  static final String SUFFIX = "(?:\\.(?:gz|gzip|zlib|zz|z))?";

  private static final Logger LOG = LogManager.getLogger();

  private CompressedRecords() {}

  /** Whether a file's unpacked twin lies beside it, so that its records would count twice. */
  static boolean hasPlainTwin(Path file) {
    Path twin = file.resolveSibling(plainName(file));
    return !twin.equals(file) && Files.isRegularFile(twin);
  }

  /** Opens the unpacked bytes; empty unless the content is compressed records. */
  static Optional<InputStream> open(Path file) throws IOException {
    return isCompressed(file) ? Optional.of(inflate(file)) : Optional.empty();
  }

  /** The file itself, or its unpacked copy, which is found again by the hash of the content. */
  static Path seekable(Path file, Path cache) {
    try {
      if (!isCompressed(file)) {
        return file;
      }
      Path copy =
          cache
              .resolve("unpacked")
              .resolve(MoreFiles.asByteSource(file).hash(Hashing.sha256()).toString())
              .resolve(plainName(file));
      if (!Files.exists(copy)) {
        LOG.info("unpacking {} to {}", file, copy);
        unpack(file, copy);
      }
      return copy;
    } catch (IOException e) {
      throw UserException.unreadable(file, e);
    }
  }

  /** Like {@link #seekable}, but compares the copy with the file, and replaces a damaged one. */
  static Path verified(Path file, Path cache) {
    Path copy = seekable(file, cache);
    ByteSource unpacked =
        new ByteSource() {
          @Override
          public InputStream openStream() throws IOException {
            return inflate(file);
          }
        };
    try {
      if (!copy.equals(file) && !unpacked.contentEquals(MoreFiles.asByteSource(copy))) {
        LOG.info("{}: its unpacked copy {} is damaged, and is made again", file, copy);
        unpack(file, copy);
      }
      return copy;
    } catch (IOException e) {
      throw UserException.unreadable(file, e);
    }
  }

  private static void unpack(Path file, Path copy) {
    try {
      Files.createDirectories(copy.getParent());
      Path part = Download.createPart(copy);
      try (InputStream in = inflate(file)) {
        MoreFiles.asByteSink(part).writeFrom(in);
        Durable.publish(part, copy);
      } finally {
        Files.deleteIfExists(part);
      }
    } catch (ZipException | EOFException e) {
      throw new UserException(
          "%s: damaged: %s; copy or write it again".formatted(file, Reason.of(e)), e);
    } catch (IOException e) {
      throw new UserException(
          "%s: cannot be unpacked to %s: %s; XDG_CACHE_HOME names another cache"
              .formatted(file, copy, Reason.of(e)),
          e);
    }
  }

  private static boolean isCompressed(Path file) throws IOException {
    // A record's length can look like either compression's first bytes, so its checksum decides
    try (InputStream plain = new FileInputStream(file.toFile())) {
      if (TfRecords.begin(plain)) {
        return false;
      }
    }
    try (InputStream in = inflate(file)) {
      return TfRecords.begin(in);
    } catch (ZipException | EOFException e) {
      LOG.debug("{} is not compressed either", file, e);
      return false;
    }
  }

  private static InputStream inflate(Path file) throws IOException {
    InputStream in = UserBytes.open(file);
    return in instanceof GZIPInputStream
        ? in
        : new InflaterInputStream(new BufferedInputStream(in));
  }

  private static String plainName(Path file) {
    return file.getFileName().toString().replaceFirst(SUFFIX + "$", "");
  }
}
