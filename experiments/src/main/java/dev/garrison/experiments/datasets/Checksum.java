package dev.garrison.experiments.datasets;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.google.common.hash.Funnels;
import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.GZIPInputStream;

/**
 * What a published file must hash to. Take the hash from a public source that is independent of
 * this project, and name that source beside it, since a local copy may differ from the original.
 *
 * @param sha256 in hexadecimal
 * @param content what is hashed
 */
record Checksum(String sha256, Content content) {
  private static final int BUFFER = 1 << 16;

  /** The bytes that stand for a file. */
  enum Content {
    FILE,
    /** The bytes in a gzip file, which publishers compress anew. */
    UNPACKED,
    /** The lines, each ended by CR LF. Git and editors change the line ends of a copy. */
    CRLF_LINES
  }

  /** Of a file as it is. */
  static Checksum ofFile(String sha256) {
    return new Checksum(sha256, Content.FILE);
  }

  /** Of what is in a gzip file. */
  static Checksum ofUnpacked(String sha256) {
    return new Checksum(sha256, Content.UNPACKED);
  }

  /** Accepts a text that is published with CR LF, and its copies with other line ends. */
  static Checksum ofCrLfText(String sha256) {
    return new Checksum(sha256, Content.CRLF_LINES);
  }

  /**
   * Compares.
   *
   * @throws IOException if the file has another, or cannot be read
   */
  void check(Path file) throws IOException {
    String got =
        content == Content.CRLF_LINES
            ? sha256OfCrLfLines(file)
            : sha256(file, content == Content.UNPACKED);
    if (!got.equals(sha256)) {
      throw new IOException("expected SHA-256 " + sha256 + ", got " + got);
    }
  }

  private static String sha256OfCrLfLines(Path file) throws IOException {
    Hasher hasher = Hashing.sha256().newHasher();
    // This encoding keeps every byte.
    try (BufferedReader reader = Files.newBufferedReader(file, ISO_8859_1)) {
      for (String line = reader.readLine(); line != null; line = reader.readLine()) {
        hasher.putString(line + "\r\n", ISO_8859_1);
      }
    }
    return hasher.hash().toString();
  }

  /** SHA-256 of a file, or of what is in a gzip file; in hexadecimal. */
  static String sha256(Path file, boolean unpacked) throws IOException {
    Hasher hasher = Hashing.sha256().newHasher();
    try (InputStream raw = Files.newInputStream(file);
        InputStream plain = unpacked ? new GZIPInputStream(raw, BUFFER) : raw) {
      plain.transferTo(Funnels.asOutputStream(hasher));
    }
    return hasher.hash().toString();
  }
}
