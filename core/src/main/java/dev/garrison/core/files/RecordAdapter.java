package dev.garrison.core.files;

import com.google.common.base.CaseFormat;
import com.google.common.base.VerifyException;
import com.google.common.collect.ImmutableMap;
import com.google.gson.Gson;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import com.google.gson.JsonSyntaxException;
import com.google.gson.TypeAdapter;
import com.google.gson.annotations.SerializedName;
import com.google.gson.stream.JsonReader;
import com.google.gson.stream.JsonToken;
import com.google.gson.stream.JsonWriter;
import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import java.util.stream.Stream;

/** Maps a record as {@link Json} describes. Gson's own adapter would accept a missing key. */
final class RecordAdapter extends TypeAdapter<Object> {
  private static final ImmutableMap<Class<?>, Object> EMPTY =
      ImmutableMap.of(
          Optional.class,
          Optional.empty(),
          OptionalLong.class,
          OptionalLong.empty(),
          OptionalDouble.class,
          OptionalDouble.empty());

  private final Gson gson;
  private final Constructor<?> constructor;
  private final Map<String, Component> components = new LinkedHashMap<>();
  private final boolean hasInline;

  private record Component(
      Method accessor, TypeAdapter<Object> adapter, Json.Default fallback, boolean inline) {}

  RecordAdapter(Gson gson, Class<?> type) {
    this.gson = gson;
    RecordComponent[] parts = type.getRecordComponents();
    for (RecordComponent part : parts) {
      Method accessor = part.getAccessor();
      accessor.setAccessible(true);
      components.put(
          key(part),
          new Component(
              accessor,
              JsonAdapters.of(gson, part.getGenericType()),
              part.getAnnotation(Json.Default.class),
              part.isAnnotationPresent(Json.Inline.class)));
    }
    hasInline = components.values().stream().anyMatch(Component::inline);
    try {
      constructor =
          type.getDeclaredConstructor(
              Stream.of(parts).map(RecordComponent::getType).toArray(Class<?>[]::new));
    } catch (NoSuchMethodException e) {
      throw new IllegalStateException("every record has a canonical constructor", e);
    }
    constructor.setAccessible(true);
  }

  private static String key(RecordComponent part) {
    SerializedName given = part.getAccessor().getAnnotation(SerializedName.class);
    if (given != null) {
      return given.value();
    }
    return part.getDeclaringRecord().isAnnotationPresent(Json.Hyphenated.class)
        ? CaseFormat.LOWER_CAMEL.to(CaseFormat.LOWER_HYPHEN, part.getName())
        : part.getName();
  }

  @Override
  public Object read(JsonReader in) throws IOException {
    Map<String, Object> found = new HashMap<>();
    JsonObject others = new JsonObject();
    in.beginObject();
    while (in.hasNext()) {
      String key = in.nextName();
      if (found.containsKey(key)) {
        throw refusal(key, "occurs twice", null);
      } else if (components.containsKey(key) && !components.get(key).inline()) {
        found.put(key, readValue(key, in));
      } else if (hasInline) {
        others.add(key, JsonParser.parseReader(in));
      } else {
        in.skipValue();
      }
    }
    in.endObject();
    List<Object> values = new ArrayList<>();
    components.forEach((key, part) -> {
      Object value = part.inline() ? inlined(part, others) : found.get(key);
      values.add(value == null ? absent(key, part) : value);
    });
    try {
      return constructor.newInstance(values.toArray());
    } catch (ReflectiveOperationException e) {
      throw new JsonParseException("it has impossible values", e);
    }
  }

  /** Returns null for JSON's null. */
  private Object readValue(String key, JsonReader in) throws IOException {
    if (in.peek() == JsonToken.NULL) {
      in.nextNull();
      return null;
    }
    Object value;
    try {
      value = components.get(key).adapter().read(in);
    } catch (JsonSyntaxException
        | IllegalStateException
        | IllegalArgumentException
        | ClassCastException
        | VerifyException e) {
      throw refusal(key, "has a wrong value", e);
    }
    Object items = value instanceof Map<?, ?> map ? map.values() : value;
    if (value == null || (items instanceof Collection<?> all && all.contains(null))) {
      throw refusal(key, "has a wrong value", null);
    }
    return value;
  }

  private Object inlined(Component part, JsonObject keys) {
    if (part.accessor().getReturnType() == Optional.class) {
      Class<?> type = (Class<?>) JsonAdapters.argument(part.accessor().getGenericReturnType());
      if (!keys.has(key(type.getRecordComponents()[0]))) {
        return Optional.empty();
      }
    }
    return gson.fromJson(keys, part.accessor().getGenericReturnType());
  }

  private Object absent(String key, Component part) {
    if (part.fallback() != null) {
      return gson.fromJson(part.fallback().value(), part.accessor().getGenericReturnType());
    } else if (EMPTY.containsKey(part.accessor().getReturnType())) {
      return EMPTY.get(part.accessor().getReturnType());
    }
    throw refusal(key, "is missing", null);
  }

  private static JsonParseException refusal(String key, String problem, Exception cause) {
    return new JsonParseException("the key \"%s\" %s".formatted(key, problem), cause);
  }

  @Override
  public void write(JsonWriter out, Object record) throws IOException {
    out.beginObject();
    for (String key : components.keySet()) {
      Component part = components.get(key);
      Object value;
      try {
        value = part.accessor().invoke(record);
      } catch (ReflectiveOperationException e) {
        throw new IllegalStateException("cannot read " + part.accessor(), e);
      }
      if (part.inline()) {
        JsonElement inner = gson.toJsonTree(value, part.accessor().getGenericReturnType());
        for (String name : inner instanceof JsonObject keys ? keys.keySet() : List.<String>of()) {
          gson.toJson(inner.getAsJsonObject().get(name), out.name(name));
        }
      } else if (!isLeftOut(key, part, value)) {
        part.adapter().write(out.name(key), value);
      }
    }
    out.endObject();
  }

  private boolean isLeftOut(String key, Component part, Object value) {
    if (part.fallback() == null || part.fallback().written()) {
      return false;
    }
    boolean infinite = value instanceof Double number && number.isInfinite();
    return Objects.equals(infinite ? (Object) Double.NaN : value, absent(key, part));
  }
}
