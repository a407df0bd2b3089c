package dev.garrison.core.text;

import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.Ascii;
import com.google.common.collect.ImmutableList;
import dev.garrison.core.UserException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CoderResult;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * The reader of users' text files. It unpacks gzip, and decodes UTF-8, or the encoding that a
 * byte-order mark or the user names. Every failure is a {@link UserException} that begins with the
 * file's name; an undecodable byte is never replaced. One thread.
 */
public final class UserText extends Reader {
  /** The largest file that {@link #readAll} and {@link #lines} take, after unpacking. */
  public static final int MAX_BYTES = 64 << 20;

  private static final String MARK = "\uFEFF";

  /** The mark of UTF-32LE begins with that of UTF-16LE, so it comes first. */
  private static final ImmutableList<Charset> UNICODE =
      ImmutableList.of(
          Charset.forName("UTF-32LE"), Charset.forName("UTF-32BE"), UTF_16LE, UTF_16BE, UTF_8);

  private final Path file;
  private final InputStream in;
  private final ByteBuffer bytes = ByteBuffer.allocate(1 << 16).flip();
  private final CharBuffer chars = CharBuffer.allocate(1 << 16).flip();
  private CharsetDecoder decoder;

  /** A zero byte betrays a binary file, unless the user has said that it is text. */
  private boolean zerosAllowed;

  private boolean ended;
  private long line = 1;
  private long column = 1;
  private char previous;

  private UserText(Path file, InputStream in) {
    this.file = file;
    this.in = in;
  }

  /**
   * Opens a file of any size for streaming.
   *
   * @param encoding what the user named; a byte-order mark overrides it. Without either, it is
   *     UTF-8
   */
  public static UserText open(Path file, Optional<Charset> encoding) {
    try {
      return new UserText(file, UserBytes.open(file)).start(encoding);
    } catch (IOException e) {
      throw UserException.unreadable(file, e);
    }
  }

  /** The text of a small file in a Unicode encoding. */
  public static String readAll(Path file) {
    return decode(file, UserBytes.read(file, MAX_BYTES));
  }

  /** The lines of {@link #readAll}, which may end in LF, CRLF or CR. */
  public static List<String> lines(Path file) {
    return readAll(file).lines().toList();
  }

  /**
   * A file's bytes for a model of bytes: a text with a byte-order mark becomes UTF-8 without one,
   * and everything else stays as it is.
   */
  public static byte[] corpus(Path file, int limit) {
    byte[] all = UserBytes.read(file, limit);
    Optional<Charset> marked = marked(ByteBuffer.wrap(all));
    if (marked.isEmpty()) {
      return all;
    }
    return marked.get().equals(UTF_8)
        ? Arrays.copyOfRange(all, MARK.getBytes(UTF_8).length, all.length)
        : decode(file, all).getBytes(UTF_8);
  }

  /**
   * The encoding of a name, in Java's or Python's spelling. As in Python, {@code cp932} and its
   * like are Microsoft's code pages rather than IBM's, and UTF-16 without a mark is little-endian.
   */
  public static Charset encoding(String name) {
    String known =
        Ascii.toLowerCase(name)
            .replaceFirst("^latin[-_]", "latin")
            .replaceFirst("^utf[-_]?(\\d+)[-_]?(?:sig|([lb]e))?$", "utf-$1$2")
            .replaceFirst("^utf-16$", "utf-16le")
            .replaceFirst("^cp(874|932|949|950)$", "ms$1");
    try {
      return Charset.forName(known);
    } catch (IllegalArgumentException e) {
      throw new UserException(
          "expected an encoding such as utf-8, utf-16 or windows-1252, got \"" + name + "\"", e);
    }
  }

  @Override
  public int read(char[] target, int offset, int length) {
    if (length > 0 && !chars.hasRemaining() && !decodeMore()) {
      return -1;
    }
    int count = Math.min(length, chars.remaining());
    chars.get(target, offset, count);
    return count;
  }

  @Override
  public void close() {
    try {
      in.close();
    } catch (IOException e) {
      throw UserException.unreadable(file, e);
    }
  }

  private static String decode(Path file, byte[] all) {
    StringBuilder text = new StringBuilder();
    try (UserText reader =
        new UserText(file, new ByteArrayInputStream(all)).start(Optional.empty())) {
      while (reader.decodeMore()) {
        text.append(reader.chars.array(), 0, reader.chars.limit());
      }
    }
    return text.toString();
  }

  private static Optional<Charset> marked(ByteBuffer head) {
    for (Charset charset : UNICODE) {
      ByteBuffer mark = ByteBuffer.wrap(MARK.getBytes(charset));
      if (head.slice(0, Math.min(head.limit(), mark.limit())).equals(mark)) {
        return Optional.of(charset);
      }
    }
    return Optional.empty();
  }

  private UserText start(Optional<Charset> named) {
    try {
      fill();
    } catch (UserException e) {
      close();
      throw e;
    }
    Optional<Charset> marked = marked(bytes);
    marked.ifPresent(charset -> bytes.position(MARK.getBytes(charset).length));
    decoder = marked.or(() -> named).orElse(UTF_8).newDecoder();
    zerosAllowed = named.isPresent();
    return this;
  }

  /** Replaces the decoded characters by the next ones; false at the end of the file. */
  private boolean decodeMore() {
    while (true) {
      CoderResult result = decoder.decode(bytes, chars.clear(), ended);
      if (chars.flip().hasRemaining()) {
        track();
        return true;
      } else if (result.isError()) {
        throw refusal("it has another encoding, or is an archive or another binary file");
      } else if (ended) {
        return false;
      } else {
        fill();
      }
    }
  }

  private void fill() {
    bytes.compact();
    try {
      int count = in.readNBytes(bytes.array(), bytes.position(), bytes.remaining());
      ended = count < bytes.remaining();
      bytes.position(bytes.position() + count).flip();
    } catch (IOException e) {
      throw UserException.unreadable(file, e);
    }
  }

  private void track() {
    char[] text = chars.array();
    for (int k = 0, end = chars.limit(); k < end; k++) {
      char c = text[k];
      if (c == '\r' || c == '\n') {
        line += c == '\n' && previous == '\r' ? 0 : 1;
        column = 1;
      } else if (c == 0 && !zerosAllowed) {
        throw refusal(
            "it has a zero byte, as do archives, other binary files and UTF-16 without a byte-order mark");
      } else {
        column++;
      }
      previous = c;
    }
  }

  private UserException refusal(String problem) {
    return new UserException(
            "%s: cannot be read: not text in %s (line %d, column %d): %s"
                .formatted(file, decoder.charset(), line, column, problem))
        .withRemedy("save it as text in UTF-8");
  }
}
