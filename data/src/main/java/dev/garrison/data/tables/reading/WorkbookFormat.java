package dev.garrison.data.tables.reading;

import com.google.common.io.ByteStreams;
import dev.garrison.core.Reason;
import dev.garrison.core.UserException;
import dev.garrison.core.text.Escape;
import dev.garrison.data.folders.PartFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.zip.CRC32;
import java.util.zip.CheckedInputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/** An Excel workbook (.xlsx or .xlsm), which is a zip archive of XML files. */
final class WorkbookFormat implements FileFormat {
  private static final long LARGEST = 1L << 30;

  /** The shared strings are held in memory, while sheets are streamed. */
  private static final long LARGEST_STRINGS = 256L << 20;

  /** Sheets shrink about tenfold, since each cell has its own address. */
  private static final int LARGEST_RATIO = 100;

  private static final long HARMLESS = 16L << 20;

  @Override
  public boolean recognizes(Path path) throws IOException {
    return PartFiles.beginsWith(path, "PK\3\4", "\320\317\021\340");
  }

  @Override
  public Set<String> ignoredArguments() {
    return Set.of("separator", "encoding");
  }

  @Override
  public RowSource open(Path path, TableFormat given, Expectation expected, Notes notes) {
    try {
      if (!PartFiles.beginsWith(path, "PK")) {
        throw notes.refusal(
            "is an .xls workbook, or one with a password; save it as .xlsx without a password, or as CSV");
      }
      try (ZipFile zip = new ZipFile(path.toFile(), StandardCharsets.ISO_8859_1)) {
        if (!has(zip, "workbook")) {
          throw notes.refusal(
              "is a zip archive, but no .xlsx workbook; unpack it, or save the table as .xlsx or CSV");
        }
        checkSizes(zip, notes);
        return SheetRows.open(path, has(zip, "styles"), given, expected, notes);
      }
    } catch (IOException | RuntimeException e) {
      throw refusal(e, notes);
    }
  }

  private static boolean has(ZipFile zip, String part) {
    return zip.stream().anyMatch(entry -> entry.getName().matches("(?i).*" + part + "\\d*\\.xml"));
  }

  /** The stated sizes decide at once. Unpacking then shows whether they are true. */
  private static void checkSizes(ZipFile zip, Notes notes) throws IOException {
    List<? extends ZipEntry> entries = zip.stream().toList();
    long left = LARGEST;
    for (ZipEntry entry : entries) {
      long size = entry.getSize();
      left -= size;
      if (left < 0) {
        throw tooLarge((LARGEST >> 30) + " GiB", notes);
      } else if (size > LARGEST_STRINGS && entry.getName().contains("sharedStrings")) {
        throw tooLarge((LARGEST_STRINGS >> 20) + " MiB of text", notes);
      } else if (size > HARMLESS && size / LARGEST_RATIO > entry.getCompressedSize()) {
        throw tooLarge(LARGEST_RATIO + " times its size", notes);
      }
    }
    for (ZipEntry entry : entries) {
      try (CheckedInputStream in = new CheckedInputStream(zip.getInputStream(entry), new CRC32())) {
        if (ByteStreams.exhaust(ByteStreams.limit(in, entry.getSize() + 1)) != entry.getSize()
            || in.getChecksum().getValue() != entry.getCrc()) {
          throw new IOException(entry.getName() + " has a wrong size or checksum");
        }
      }
    }
  }

  private static UserException tooLarge(String limit, Notes notes) {
    return notes.refusal(
        "unpacks to more than the limit of " + limit + "; save the table as CSV or Parquet");
  }

  /** The library answers damage with any unchecked exception. */
  static UserException refusal(Exception e, Notes notes) {
    return e instanceof UserException known
        ? known
        : notes
            .refusal(
                "is damaged, or an unusual workbook such as Strict Open XML (%s); save it again as an ordinary .xlsx, or as CSV",
                Escape.excerpt(Reason.of(e)))
            .because(e);
  }
}
