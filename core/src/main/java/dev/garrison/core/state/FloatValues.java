package dev.garrison.core.state;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.primitives.Bytes;
import com.google.common.primitives.Floats;
import com.google.common.primitives.Primitives;
import com.google.gson.JsonParseException;
import dev.garrison.core.files.Json;
import java.lang.reflect.RecordComponent;
import java.nio.BufferUnderflowException;
import java.nio.FloatBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Migrates the values that releases up to 0.9.0 stored as vectors. A record's components follow
 * each other, with any arrays last and equally long. A long takes two floats of 24 bits, or one at
 * the end. Any other number, a flag or an ordinal takes one.
 */
final class FloatValues {
  private FloatValues() {}

  /** Throws {@link JsonParseException} if the floats are not a value of this type. */
  static <T> T read(float[] floats, Class<T> type) {
    FloatBuffer rest = FloatBuffer.wrap(floats);
    try {
      Object value =
          type == String.class ? text(floats, rest) : next(rest, Primitives.unwrap(type), 1);
      if (rest.hasRemaining()) {
        throw new JsonParseException("it has too many floats");
      }
      return Json.parse(Json.COMPACT.text(value), type);
    } catch (BufferUnderflowException | IndexOutOfBoundsException e) {
      throw new JsonParseException("it has too few floats, or an unknown ordinal", e);
    }
  }

  /** Reads one value. An array takes one of {@code shares} equal parts of the rest. */
  private static Object next(FloatBuffer rest, Class<?> type, int shares) {
    if (type.isRecord()) {
      Map<String, Object> record = new LinkedHashMap<>();
      RecordComponent[] parts = type.getRecordComponents();
      for (RecordComponent part : parts) {
        record.put(part.getName(), next(rest, part.getType(), parts.length - record.size()));
      }
      return record;
    } else if (type.isArray()) {
      List<Object> items = new ArrayList<>();
      int end = rest.position() + rest.remaining() / shares;
      while (rest.position() < end) {
        items.add(next(rest, type.componentType(), 1));
      }
      return items;
    }
    float first = rest.get();
    if (type == long.class) {
      return rest.hasRemaining() ? ((long) first << 24) + (long) rest.get() : (long) first;
    } else if (type == boolean.class) {
      return first != 0;
    } else if (type.isEnum()) {
      return type.getEnumConstants()[(int) first];
    }
    return type == int.class ? (Object) (int) first : (Object) first;
  }

  /** A text has a float for each character, or for each signed byte of its UTF-8. */
  private static String text(float[] floats, FloatBuffer rest) {
    StringBuilder characters = new StringBuilder();
    while (rest.hasRemaining()) {
      characters.append((char) rest.get());
    }
    boolean hasBytes = floats.length > 0 && Floats.min(floats) < 0;
    return hasBytes
        ? new String(Bytes.toArray(Floats.asList(floats)), UTF_8)
        : characters.toString();
  }
}
