package dev.garrison.compare.leaderboard;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.util.stream.Collectors.partitioningBy;

import com.google.common.base.Splitter;
import com.google.common.hash.Hashing;
import com.google.common.io.LittleEndianDataOutputStream;
import dev.garrison.core.files.Durable;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/**
 * Converts Spambase to NumPy arrays with a fixed split. The reader of tables would make its own
 * choices, which a later release may change, and would check the table again for every run.
 */
final class SpambaseArrays {
  private static final int TEST_ONE_IN = 5;
  private static final byte[] NPY_MAGIC = {(byte) 0x93, 'N', 'U', 'M', 'P', 'Y', 1, 0};

  private SpambaseArrays() {}

  /** Writes {@code spambase.npz} into a folder, and returns it. */
  static Path write(Path table, Path folder) throws IOException {
    Map<Boolean, List<List<String>>> isTest =
        Files.readAllLines(table).stream()
            .map(Splitter.on(',')::splitToList)
            .collect(partitioningBy(SpambaseArrays::isTestRow));
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
      addPart(zip, "train", isTest.get(false));
      addPart(zip, "test", isTest.get(true));
    }
    Path file = folder.toAbsolutePath().resolve("spambase.npz");
    Durable.write(file, bytes.toByteArray());
    return file;
  }

  /** The inputs decide, so that the copies of a message stay on one side. */
  private static boolean isTestRow(List<String> row) {
    int hash = Hashing.sha256().hashString(String.join(",", inputs(row)), US_ASCII).asInt();
    return Math.floorMod(hash, TEST_ONE_IN) == 0;
  }

  private static List<String> inputs(List<String> row) {
    return row.subList(0, row.size() - 1);
  }

  private static void addPart(ZipOutputStream zip, String part, List<List<String>> rows)
      throws IOException {
    int columns = inputs(rows.get(0)).size();
    List<String> x = rows.stream().flatMap(row -> inputs(row).stream()).toList();
    List<String> y = rows.stream().map(row -> row.get(columns)).toList();
    addArray(zip, "x_" + part, rows.size() + ", " + columns, x);
    addArray(zip, "y_" + part, rows.size() + ",", y);
  }

  private static void addArray(ZipOutputStream zip, String name, String shape, List<String> values)
      throws IOException {
    String header = "{'descr': '<f4', 'fortran_order': False, 'shape': (" + shape + "), }\n";
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    LittleEndianDataOutputStream array = new LittleEndianDataOutputStream(bytes);
    array.write(NPY_MAGIC);
    array.writeShort(header.length());
    array.write(header.getBytes(US_ASCII));
    for (String value : values) {
      array.writeFloat(Float.parseFloat(value));
    }
    zip.putNextEntry(new ZipEntry(name + ".npy"));
    bytes.writeTo(zip);
  }
}
