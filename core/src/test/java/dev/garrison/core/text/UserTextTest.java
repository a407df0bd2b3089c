package dev.garrison.core.text;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.io.CharStreams;
import com.google.common.primitives.Bytes;
import dev.garrison.core.UserException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UserTextTest {
  @TempDir Path dir;

  @Test
  void anyTextSurvivesEveryUnicodeEncodingAndGzip() throws IOException {
    Random random = new Random(1);
    int[] alphabet = "abcdefgh ,\r\né€日😀".codePoints().toArray();
    for (String encoding : List.of("UTF-8", "UTF-16LE", "UTF-16BE", "UTF-32LE", "UTF-32BE")) {
      for (int trial = 0; trial < 12; trial++) {
        StringBuilder built = new StringBuilder("name,value\n");
        random
            .ints(trial < 2 ? 70_000 : random.nextInt(300), 0, alphabet.length)
            .forEach(k -> built.appendCodePoint(alphabet[k]));
        boolean marked = trial % 2 == 0 || !encoding.equals("UTF-8");
        String text = built.toString();
        byte[] bytes = ((marked ? "\uFEFF" : "") + text).getBytes(Charset.forName(encoding));
        int cut = random.nextInt(bytes.length);
        Path file =
            write(
                random.nextBoolean()
                    ? bytes
                    : Bytes.concat(
                        gzip(Arrays.copyOf(bytes, cut)),
                        gzip(Arrays.copyOfRange(bytes, cut, bytes.length))));
        assertEquals(text, stream(file, Optional.empty()), encoding);
        assertEquals(text, UserText.readAll(file), encoding);
        assertArrayEquals(text.getBytes(UTF_8), UserText.corpus(file, 1 << 20), encoding);
      }
    }
  }

  @Test
  void anotherEncodingIsRefusedHoweverLateItShows() throws IOException {
    for (int length : new int[] {0, 65_535, 65_536, 200_000}) {
      assertRefused(
          ("a".repeat(length) + "é 5").getBytes(ISO_8859_1),
          "not text in UTF-8 (line 1, column %d): it has another encoding".formatted(length + 1));
    }
  }

  @ParameterizedTest
  @CsvSource({"cp932, 954f968a8775, 桧槙㎡", "CP949, 8141, 갂", "cp950, a3e1, €"})
  void codePagesAreMicrosofts(String name, String bytes, String text) throws IOException {
    Path file = write(HexFormat.of().parseHex(bytes));
    assertEquals(text, stream(file, Optional.of(UserText.encoding(name))));
  }

  @Test
  void aNamedEncodingIsUsed() throws IOException {
    Charset cyrillic = UserText.encoding("cp1251");
    assertEquals("да", stream(write("да".getBytes(cyrillic)), Optional.of(cyrillic)));
    assertEquals(
        "ab", stream(write("ab".getBytes(UTF_16LE)), Optional.of(UserText.encoding("utf-16"))));
    assertEquals(UTF_8, UserText.encoding("utf-8-sig"));
    assertEquals(UTF_16LE, UserText.encoding("utf_16_le"));
    assertEquals(ISO_8859_1, UserText.encoding("Latin-1"));
    assertThrows(UserException.class, () -> UserText.encoding("no such"));
  }

  @Test
  void refusalsNameTheCause() throws IOException {
    assertRefused(
        Bytes.concat("é\r\nab".getBytes(UTF_8), "é!".getBytes(ISO_8859_1)),
        "not text in UTF-8 (line 2, column 3)");
    assertRefused("PK\3\4\24\0".getBytes(UTF_8), "archives");
    assertRefused("abcdefg\0".getBytes(UTF_8), "(line 1, column 8): it has a zero byte");
    assertRefused("ab".getBytes(UTF_16LE), "UTF-16 without a byte-order mark");
    assertRefused(Arrays.copyOf(gzip("some text".getBytes(UTF_8)), 15), "ends too early");
  }

  @Test
  void theLimitAppliesAfterUnpacking() throws IOException {
    assertEquals(1 << 20, UserBytes.read(write(gzip(new byte[1 << 20])), 1 << 20).length);
    Path file = write(gzip(new byte[(1 << 20) + 1]));
    assertTrue(
        assertThrows(UserException.class, () -> UserBytes.read(file, 1 << 20))
            .getMessage()
            .contains("limit of 1 MiB"));
  }

  private void assertRefused(byte[] bytes, String part) throws IOException {
    Path file = write(bytes);
    String message =
        assertThrows(UserException.class, () -> stream(file, Optional.empty())).getMessage();
    assertTrue(message.startsWith(file + ": ") && message.contains(part), message);
  }

  private static String stream(Path file, Optional<Charset> encoding) throws IOException {
    try (UserText reader = UserText.open(file, encoding)) {
      return CharStreams.toString(reader);
    }
  }

  private Path write(byte[] bytes) throws IOException {
    return Files.write(dir.resolve("file"), bytes);
  }

  private static byte[] gzip(byte[] bytes) throws IOException {
    ByteArrayOutputStream packed = new ByteArrayOutputStream();
    try (OutputStream out = new GZIPOutputStream(packed)) {
      out.write(bytes);
    }
    return packed.toByteArray();
  }
}
