package dev.garrison.core.files;

import com.google.common.base.Ascii;
import com.google.common.base.Verify;
import com.google.common.collect.Maps;
import com.google.gson.Gson;
import com.google.gson.JsonParseException;
import com.google.gson.TypeAdapter;
import com.google.gson.TypeAdapterFactory;
import com.google.gson.reflect.TypeToken;
import com.google.gson.stream.JsonReader;
import com.google.gson.stream.JsonWriter;
import java.io.IOException;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import java.util.function.Function;

/** Maps the types that Gson does not know, or reads too loosely. */
final class JsonAdapters implements TypeAdapterFactory {
  @Override
  @SuppressWarnings("unchecked")
  public <T> TypeAdapter<T> create(Gson gson, TypeToken<T> token) {
    return (TypeAdapter<T>) adapter(gson, token.getRawType(), token.getType());
  }

  /** Returns null for a type that is left to Gson. */
  private static TypeAdapter<?> adapter(Gson gson, Class<?> raw, Type type) {
    if (raw.isRecord()) {
      return new RecordAdapter(gson, raw).nullSafe();
    } else if (raw == Optional.class) {
      return new Converted<Optional<?>, Object>(
          of(gson, argument(type)), Optional::ofNullable, value -> value.orElse(null));
    } else if (raw == OptionalLong.class) {
      return new Converted<OptionalLong, Long>(
          gson.getAdapter(Long.class),
          stored -> stored == null ? OptionalLong.empty() : OptionalLong.of(stored),
          value -> value.isPresent() ? value.getAsLong() : null);
    } else if (raw == OptionalDouble.class) {
      return new Converted<OptionalDouble, Double>(
          gson.getAdapter(Double.class),
          stored -> stored == null ? OptionalDouble.empty() : OptionalDouble.of(stored),
          value -> value.isPresent() ? value.getAsDouble() : null);
    } else if (raw == boolean.class) {
      // Gson would take any text for false
      return new Converted<Object, Object>(
          of(gson, Object.class), Boolean.class::cast, flag -> flag);
    } else if (raw == float.class) {
      // Gson would round twice, through a double
      return new Converted<Float, Number>(
          gson.getAdapter(Number.class),
          stored -> stored == null ? null : stored.floatValue(),
          value -> value);
    } else if (raw == Instant.class) {
      return new Converted<>(gson.getAdapter(String.class), JsonAdapters::time, Instant::toString)
          .nullSafe();
    } else if (raw == Path.class) {
      return new Converted<Path, String>(gson.getAdapter(String.class), Path::of, Path::toString)
          .nullSafe();
    } else if (raw.isEnum() && raw.isAnnotationPresent(Json.Hyphenated.class)) {
      var constants = Maps.uniqueIndex(List.of(raw.getEnumConstants()), JsonAdapters::word);
      return new Converted<Object, String>(
              gson.getAdapter(String.class),
              word -> Verify.verifyNotNull(constants.get(word)),
              JsonAdapters::word)
          .nullSafe();
    }
    return null;
  }

  @SuppressWarnings("unchecked")
  static TypeAdapter<Object> of(Gson gson, Type type) {
    return (TypeAdapter<Object>) gson.getAdapter(TypeToken.get(type));
  }

  /** Returns the type of an optional's value. */
  static Type argument(Type optional) {
    return ((ParameterizedType) optional).getActualTypeArguments()[0];
  }

  private static String word(Object constant) {
    return Ascii.toLowerCase(((Enum<?>) constant).name()).replace('_', '-');
  }

  private static Instant time(String text) {
    try {
      return Instant.parse(text);
    } catch (DateTimeException e) {
      throw new JsonParseException("expected a time like 2030-01-31T12:00:00Z", e);
    }
  }

  /** Stores a value of type T as one of type S. */
  private static final class Converted<T, S> extends TypeAdapter<T> {
    private final TypeAdapter<S> stored;
    private final Function<S, T> fromStored;
    private final Function<T, S> toStored;

    Converted(TypeAdapter<S> stored, Function<S, T> fromStored, Function<T, S> toStored) {
      this.stored = stored;
      this.fromStored = fromStored;
      this.toStored = toStored;
    }

    @Override
    public T read(JsonReader in) throws IOException {
      return fromStored.apply(stored.read(in));
    }

    @Override
    public void write(JsonWriter out, T value) throws IOException {
      stored.write(out, toStored.apply(value));
    }
  }
}
