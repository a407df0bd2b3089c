package dev.garrison.results.records;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.primitives.Longs;
import dev.garrison.core.files.Durable;
import java.io.BufferedInputStream;
import java.io.BufferedReader;
import java.io.BufferedWriter;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStreamWriter;
import java.io.RandomAccessFile;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Text files to which whole lines are appended. A killed process may leave the last line
 * incomplete.
 */
final class LineFiles {
  private LineFiles() {}

  /**
   * Opens a file for appending. Creates it and its folders if necessary, and removes an incomplete
   * last line.
   */
  static BufferedWriter append(Path file) throws IOException {
    Durable.createFolders(file.toAbsolutePath().getParent());
    if (Files.exists(file)) {
      dropCutLine(file);
    }
    return new BufferedWriter(
        new OutputStreamWriter(
            new NamedFileStream(file, StandardOpenOption.CREATE, StandardOpenOption.APPEND),
            UTF_8));
  }

  /** As {@link #append(Path)}; writes a first line into an empty file. */
  static BufferedWriter append(Path file, String header) throws IOException {
    BufferedWriter writer = append(file);
    if (Files.size(file) == 0) {
      writer.write(header + "\n");
    }
    return writer;
  }

  /** Removes the rows of later steps from a table whose first column is the step, if it exists. */
  static void cutAfterStep(Path file, String header, long step) throws IOException {
    if (Files.exists(file)) {
      cutAfterLast(
          file,
          line -> {
            Long own = Longs.tryParse(line.substring(0, Math.max(0, line.indexOf(','))));
            return line.equals(header) || (own != null && own <= step);
          });
    }
  }

  /** Passes on every complete line, without its line break. */
  static void read(Path file, Consumer<String> eachLine) throws IOException {
    read(Files.newBufferedReader(file, UTF_8), eachLine);
  }

  /** As {@link #read(Path, Consumer)}, from a reader that is closed here. */
  static void read(BufferedReader reader, Consumer<String> eachLine) throws IOException {
    try (reader) {
      StringBuilder line = new StringBuilder();
      for (int c = reader.read(); c >= 0; c = reader.read()) {
        if (c == '\n') {
          eachLine.accept(line.toString());
          line.setLength(0);
        } else {
          line.append((char) c);
        }
      }
    }
  }

  /**
   * Truncates a file after the last complete line that is to stay. Everything before that line
   * stays too.
   *
   * @param stays whether a line is to stay; called with every complete line, without its line break
   */
  static void cutAfterLast(Path file, Predicate<String> stays) throws IOException {
    long end = 0;
    long read = 0;
    ByteArrayOutputStream line = new ByteArrayOutputStream();
    try (InputStream bytes = new BufferedInputStream(Files.newInputStream(file))) {
      for (int b = bytes.read(); b >= 0; b = bytes.read()) {
        read++;
        if (b == '\n') {
          end = stays.test(line.toString(UTF_8)) ? read : end;
          line.reset();
        } else {
          line.write(b);
        }
      }
    }
    if (end < read) {
      try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
        channel.truncate(end);
      }
    }
  }

  private static void dropCutLine(Path file) throws IOException {
    try (RandomAccessFile bytes = new RandomAccessFile(file.toFile(), "rw")) {
      long end = bytes.length();
      while (end > 0) {
        bytes.seek(end - 1);
        if (bytes.read() == '\n') {
          break;
        }
        end--;
      }
      if (end < bytes.length()) {
        bytes.setLength(end);
      }
    }
  }

  /** Formats a number for a line, with three decimals and no exponent. */
  static String thousandths(double value) {
    if (Double.isNaN(value) || Double.isInfinite(value)) {
      return Double.toString(value);
    }
    return BigDecimal.valueOf(value).setScale(3, RoundingMode.HALF_EVEN).toPlainString();
  }
}
