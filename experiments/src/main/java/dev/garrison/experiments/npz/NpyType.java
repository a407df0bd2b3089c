package dev.garrison.experiments.npz;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.CharMatcher;
import com.google.common.primitives.UnsignedLong;
import dev.garrison.core.text.Escape;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.Charset;
import java.util.regex.Pattern;

/**
 * The type of a NumPy array's values.
 *
 * @param kind NumPy's letter: b, i, u or f for numbers, U or S for text
 * @param size bytes of a value
 */
record NpyType(char kind, int size, ByteOrder order) {
  private static final Pattern KNOWN =
      Pattern.compile("[<>|=](b1|[iu][1248]|f[248]|[US][1-9]\\d{0,3})");

  /** Reads a description such as {@code <f4}. */
  static NpyType parse(String descr) throws IOException {
    if (!KNOWN.matcher(descr).matches()) {
      throw new IOException(
          descr.matches(".?O\\d?")
              ? "holds pickled Python objects, which are never loaded; convert it with astype(\"float32\"), or labels with astype(str)"
              : "has the unsupported type %s; convert it with astype(\"float32\")"
                  .formatted(Escape.excerpt(descr)));
    }
    char kind = descr.charAt(1);
    return new NpyType(
        kind,
        Integer.parseInt(descr.substring(2)) * (kind == 'U' ? 4 : 1),
        descr.startsWith(">") ? ByteOrder.BIG_ENDIAN : ByteOrder.LITTLE_ENDIAN);
  }

  boolean isText() {
    return kind == 'U' || kind == 'S';
  }

  /** The next value of a buffer in this type's byte order. */
  double number(ByteBuffer in) {
    if (kind == 'f') {
      return size == 8
          ? in.getDouble()
          : size == 4 ? in.getFloat() : Float.float16ToFloat(in.getShort());
    }
    boolean signed = kind == 'i';
    return switch (size) {
      case 1 -> signed ? in.get() : Byte.toUnsignedInt(in.get());
      case 2 -> signed ? in.getShort() : Short.toUnsignedInt(in.getShort());
      case 4 -> signed ? in.getInt() : (double) Integer.toUnsignedLong(in.getInt());
      default ->
          signed ? (double) in.getLong() : UnsignedLong.fromLongBits(in.getLong()).doubleValue();
    };
  }

  /** The next text, without its padding. */
  String text(ByteBuffer in) throws IOException {
    Charset charset =
        kind == 'S'
            ? UTF_8
            : Charset.forName(order.equals(ByteOrder.BIG_ENDIAN) ? "UTF-32BE" : "UTF-32LE");
    byte[] bytes = new byte[size];
    in.get(bytes);
    return CharMatcher.is('\0')
        .trimTrailingFrom(charset.newDecoder().decode(ByteBuffer.wrap(bytes)));
  }
}
