package dev.garrison.experiments.npz;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.google.common.primitives.Bytes;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** Writes NumPy files. */
final class Npys {
  private Npys() {}

  static byte[] array(String descr, boolean fortran, String shape, byte[] values) {
    String header =
        "{'descr': '%s', 'fortran_order': %s, 'shape': (%s), }\n"
            .formatted(descr, fortran ? "True" : "False", shape);
    return Bytes.concat(
        ("\u0093NUMPY\1\0" + (char) header.length() + "\0" + header).getBytes(ISO_8859_1), values);
  }

  static byte[] floats(String shape, double... values) {
    ByteBuffer bytes = ByteBuffer.allocate(8 * values.length);
    bytes.asDoubleBuffer().put(values);
    return array(">f8", false, shape, bytes.array());
  }

  /** The arrays are X_train, y_train, x_test and y_test, or the first few of them. */
  static Path zip(Path file, byte[]... arrays) throws IOException {
    return zip(file, List.of("X_train", "y_train", "x_test", "y_test"), arrays);
  }

  static Path zip(Path file, List<String> names, byte[]... arrays) throws IOException {
    try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(file))) {
      zip.setLevel(0);
      for (int k = 0; k < arrays.length; k++) {
        ZipEntry entry = new ZipEntry(names.get(k) + ".npy");
        zip.putNextEntry(entry);
        zip.write(arrays[k]);
      }
    }
    return file;
  }
}
