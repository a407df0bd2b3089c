package dev.garrison.core.text;

import dev.garrison.core.UserException;
import java.io.IOException;
import java.io.InputStream;
import java.io.PushbackInputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.zip.GZIPInputStream;

/** The bytes of a user's file, unpacked if it is gzip. The file is opened once, so a pipe works. */
public final class UserBytes {
  private static final byte[] GZIP = {0x1f, (byte) 0x8b, 8};

  private UserBytes() {}

  /** Opens a file. Gzip is recognized by content, whatever the name. */
  public static InputStream open(Path file) throws IOException {
    PushbackInputStream in =
        new PushbackInputStream(Files.newInputStream(file), GZIP.length) {
          // Gzip looks for a further member only if this is positive, and a pipe cannot tell
          @Override
          public int available() {
            return 1;
          }
        };
    try {
      byte[] head = in.readNBytes(GZIP.length);
      in.unread(head);
      return Arrays.equals(head, GZIP) ? new GZIPInputStream(in, 1 << 16) : in;
    } catch (IOException e) {
      in.close();
      throw e;
    }
  }

  /**
   * Reads a whole file.
   *
   * @param limit in bytes, after unpacking
   * @throws UserException if it is larger or cannot be read
   */
  public static byte[] read(Path file, int limit) {
    try (InputStream in = open(file)) {
      if (Files.size(file) <= limit) {
        byte[] bytes = in.readNBytes(limit);
        if (in.read() < 0) {
          return bytes;
        }
      }
    } catch (IOException e) {
      throw UserException.unreadable(file, e);
    }
    throw new UserException(
        "%s: is larger than the limit of %d MiB; check that it is the right file"
            .formatted(file, limit >> 20));
  }
}
