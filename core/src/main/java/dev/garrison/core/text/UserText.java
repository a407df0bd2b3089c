package dev.garrison.core.text;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.Ascii;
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
 * The reader of users' text files. It unpacks gzip, recognizes UTF-8, UTF-16 and UTF-32, and skips
 * a byte-order mark. Every failure is a {@link UserException} that begins with the file's name; an
 * undecodable byte is never replaced. One thread.
 */
public final class UserText extends Reader {
  /** The largest file that {@link #readAll} and {@link #lines} take, after unpacking. */
  public static final int MAX_BYTES = 64 << 20;

  private final Path file;
  private final InputStream in;
  private final ByteBuffer bytes = ByteBuffer.allocate(1 << 16).flip();
  private final CharBuffer chars = CharBuffer.allocate(1 << 16).flip();
  private CharsetDecoder decoder;

  /** Whether Windows-1252 is still possible: nothing names an encoding, and all so far is ASCII. */
  private boolean undecided;

  /** A zero byte betrays a binary file, unless the user has said that it is text. */
  private boolean zerosAllowed;

  private boolean guessed;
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
   * @param encoding what the user named; a byte-order mark overrides it. Without either, a file
   *     whose first non-ASCII byte is not UTF-8 is read as Windows-1252; see {@link #guess}
   */
  public static UserText open(Path file, Optional<Charset> encoding) {
    try {
      return new UserText(file, UserBytes.open(file)).start(encoding, true);
    } catch (IOException e) {
      throw UserBytes.unreadable(file, e);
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
   * A file's bytes for a model of bytes: UTF-16 and UTF-32 become UTF-8, a byte-order mark is
   * removed, and everything else stays as it is.
   */
  public static byte[] corpus(Path file, int limit) {
    byte[] all = UserBytes.read(file, limit);
    return Encodings.marked(all)
        .or(() -> Encodings.unmarkedUtf16(all))
        .map(
            charset ->
                charset.equals(UTF_8)
                    ? Arrays.copyOfRange(all, Encodings.mark(UTF_8).length, all.length)
                    : decode(file, all).getBytes(UTF_8))
        .orElse(all);
  }

  /** The encoding of a name, in Java's or Python's spelling. */
  public static Charset encoding(String name) {
    String known =
        Ascii.toLowerCase(name)
            .replaceFirst("^latin[-_]", "latin")
            .replaceFirst("^utf[-_]?(\\d+)[-_]?(?:sig|([lb]e))?$", "utf-$1$2");
    try {
      return Charset.forName(known);
    } catch (IllegalArgumentException e) {
      throw new UserException(
          "expected an encoding such as utf-8, utf-16 or windows-1252, got \"" + name + "\"", e);
    }
  }

  /** The encoding that had to be guessed for the text so far. The caller tells the user. */
  public Optional<Charset> guess() {
    return guessed ? Optional.of(decoder.charset()) : Optional.empty();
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
      throw UserBytes.unreadable(file, e);
    }
  }

  private static String decode(Path file, byte[] all) {
    StringBuilder text = new StringBuilder();
    try (UserText reader =
        new UserText(file, new ByteArrayInputStream(all)).start(Optional.empty(), false)) {
      while (reader.decodeMore()) {
        text.append(reader.chars.array(), 0, reader.chars.limit());
      }
    }
    return text.toString();
  }

  private UserText start(Optional<Charset> named, boolean mayGuess) {
    try {
      fill();
      byte[] head = Arrays.copyOf(bytes.array(), Math.min(bytes.limit(), Encodings.HEAD));
      Optional<String> binary = Encodings.binaryFormat(head);
      if (binary.isPresent()) {
        throw new UserException(
            "%s: is not text but %s; unpack it if it is an archive, or export it as text such as CSV"
                .formatted(file, binary.get()));
      }
      Optional<Charset> marked = Encodings.marked(head);
      marked.ifPresent(charset -> bytes.position(Encodings.mark(charset).length));
      // The name "UTF-16" leaves the byte order open
      Optional<Charset> known =
          marked
              .or(() -> named.filter(charset -> !charset.equals(UTF_16)))
              .or(() -> Encodings.unmarkedUtf16(head))
              .or(() -> named);
      decoder = known.orElse(UTF_8).newDecoder();
      undecided = mayGuess && known.isEmpty();
      zerosAllowed = named.isPresent();
      return this;
    } catch (UserException e) {
      close();
      throw e;
    }
  }

  /** Replaces the decoded characters by the next ones; false at the end of the file. */
  private boolean decodeMore() {
    while (true) {
      CoderResult result = decoder.decode(bytes, chars.clear(), ended);
      if (chars.flip().hasRemaining()) {
        track();
        return true;
      } else if (result.isError() && undecided) {
        decoder = Encodings.WINDOWS.newDecoder();
        undecided = false;
        guessed = true;
      } else if (result.isError()) {
        throw refusal("not text in " + (guessed ? "UTF-8 or " : "") + decoder.charset());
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
      throw UserBytes.unreadable(file, e);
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
        throw refusal("not text: it has a zero byte");
      } else {
        undecided &= c < 128;
        column++;
      }
      previous = c;
    }
  }

  private UserException refusal(String problem) {
    return new UserException(
            "%s: cannot be read: %s (line %d, column %d)".formatted(file, problem, line, column))
        .withRemedy("save it as text in UTF-8");
  }
}
