package dev.garrison.experiments.npz;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableList;
import com.google.common.math.LongMath;
import dev.garrison.core.ArrayLength;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The header of a NumPy array in format 1.0 to 3.0. A row is one index of the first axis.
 *
 * @param columnMajor whether the first axis changes fastest, as in Fortran
 * @param rowShape the other axes; [1] if there are none
 */
record NpyHeader(NpyType type, boolean columnMajor, int rows, ImmutableList<Integer> rowShape) {
  static final String MAGIC = "\u0093NUMPY";
  private static final int MAX_LENGTH = 1 << 16;
  private static final int MAX_ROW_BYTES = 128 << 20;
  private static final String DAMAGED =
      "is no NumPy array, or is damaged; save it again with numpy.savez";

  /**
   * Reads up to the first value.
   *
   * @param size bytes of the header and all values
   */
  static NpyHeader read(InputStream in, long size) throws IOException {
    String start = new String(in.readNBytes(8), ISO_8859_1);
    if (!start.matches(MAGIC + "[\1\2\3]\0")) {
      throw new IOException(DAMAGED);
    }
    int width = start.charAt(6) == 1 ? 2 : 4;
    int length =
        ByteBuffer.wrap(Arrays.copyOf(in.readNBytes(width), 4))
            .order(ByteOrder.LITTLE_ENDIAN)
            .getInt();
    if (length < 0 || length > MAX_LENGTH) {
      throw new IOException(DAMAGED);
    }
    NpyHeader header =
        parse(new String(in.readNBytes(length), ISO_8859_1).replaceAll("[\\s'\"]", ""));
    long expected = (long) header.rows * header.rowBytes();
    long present = size - start.length() - width - length;
    if (present != expected) {
      throw new IOException(
          "its shape needs %d bytes, but it has %d; copy or save it again"
              .formatted(expected, present));
    }
    return header;
  }

  int rowSize() {
    return rowShape.stream().reduce(1, Math::multiplyExact);
  }

  int rowBytes() {
    return rowSize() * type.size();
  }

  private static NpyHeader parse(String text) throws IOException {
    if (text.contains("descr:[")) {
      throw new IOException("has named fields; save a plain array of numbers");
    }
    NpyType type = NpyType.parse(field(text, "descr:([^,}]+)"));
    // Python 2 wrote an L behind a number
    List<Long> shape =
        Splitter.on(',')
            .omitEmptyStrings()
            .splitToStream(
                field(text, "shape:\\(((?:\\d{1,18}L?(?:,|(?=\\)))){0,64})\\)").replace("L", ""))
            .map(Long::valueOf)
            .toList();
    if (shape.isEmpty() || shape.contains(0L)) {
      throw new IOException("expected examples along the first axis, got the shape " + shape);
    }
    List<Long> row = shape.size() == 1 ? List.of(1L) : shape.subList(1, shape.size());
    if (shape.get(0) > ArrayLength.MOST
        || row.stream().reduce((long) type.size(), LongMath::saturatedMultiply) > MAX_ROW_BYTES) {
      throw new IOException(
          "the shape %s exceeds the limit of %d examples of %d MiB each"
              .formatted(shape, ArrayLength.MOST, MAX_ROW_BYTES >> 20));
    }
    return new NpyHeader(
        type,
        field(text, "fortran_order:(True|False)").equals("True"),
        shape.get(0).intValue(),
        row.stream().map(Long::intValue).collect(ImmutableList.toImmutableList()));
  }

  private static String field(String text, String pattern) throws IOException {
    Matcher found = Pattern.compile(pattern).matcher(text);
    if (!found.find()) {
      throw new IOException(DAMAGED);
    }
    return found.group(1);
  }
}
