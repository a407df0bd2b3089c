package dev.garrison.core.text;

import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import java.nio.charset.Charset;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Optional;

/** Recognizes the encoding, or a binary format, from a file's first bytes. */
final class Encodings {
  /** How many bytes the methods look at. */
  static final int HEAD = 512;

  static final Charset WINDOWS = Charset.forName("windows-1252");

  /** The mark of UTF-32LE begins with that of UTF-16LE, so it comes first. */
  private static final ImmutableList<Charset> UNICODE =
      ImmutableList.of(
          Charset.forName("UTF-32LE"), Charset.forName("UTF-32BE"), UTF_16LE, UTF_16BE, UTF_8);

  private static final ImmutableMap<String, String> BINARY =
      ImmutableMap.of(
          "504b0304",
          "a zip archive, such as .xlsx or .npz",
          "d0cf11e0",
          "an Office document, such as .xls",
          "5041523115",
          "a Parquet file",
          "4152524f57310000",
          "a Feather or Arrow file",
          "4645413100",
          "a Feather file",
          "934e554d5059",
          "a NumPy array",
          "425a68393141",
          "a bzip2 archive",
          "fd377a585a",
          "an xz archive",
          "28b52ffd",
          "a Zstandard archive");

  private Encodings() {}

  /** The encoding that a byte-order mark names. */
  static Optional<Charset> marked(byte[] head) {
    return UNICODE.stream().filter(charset -> startsWith(head, mark(charset))).findFirst();
  }

  static byte[] mark(Charset charset) {
    return "\uFEFF".getBytes(charset);
  }

  /** UTF-16 without a mark: most characters are Latin, so that every second byte is zero. */
  static Optional<Charset> unmarkedUtf16(byte[] head) {
    int length = Math.min(head.length, HEAD);
    int[] zeros = new int[2];
    for (int k = 0; k < length; k++) {
      zeros[k % 2] += head[k] == 0 ? 1 : 0;
    }
    int most = Math.max(zeros[0], zeros[1]);
    return most > length / 4 && Math.min(zeros[0], zeros[1]) <= most / 16
        ? Optional.of(zeros[0] == most ? UTF_16BE : UTF_16LE)
        : Optional.empty();
  }

  /** What the file is, if it has a well-known binary format. */
  static Optional<String> binaryFormat(byte[] head) {
    return BINARY.keySet().stream()
        .filter(magic -> startsWith(head, HexFormat.of().parseHex(magic)))
        .map(BINARY::get)
        .findFirst();
  }

  private static boolean startsWith(byte[] bytes, byte[] prefix) {
    return bytes.length >= prefix.length
        && Arrays.equals(bytes, 0, prefix.length, prefix, 0, prefix.length);
  }
}
