package dev.garrison.core.state;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.CharMatcher;
import com.google.common.collect.Maps;
import com.google.common.collect.Sets;
import com.google.gson.JsonParseException;
import dev.garrison.core.StateNames;
import dev.garrison.core.Stateful;
import dev.garrison.core.files.Json;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * What a part remembers between steps, by name. <em>Vectors</em> are rows and other arrays over the
 * model's coordinates. <em>Values</em> are its bookkeeping, of any type that {@link Json} maps. A
 * name has one or the other. Both are handed over without a copy, so nobody writes to them
 * afterwards. Not thread-safe.
 */
public final class State {
  /** Ends the name of a value in {@link #toArrays}. */
  private static final String PACKED = ".packed-json";

  /** A float holds this many bytes as an exact integer. */
  private static final int BYTES_PER_FLOAT = 3;

  /** A value that is parsed only once its owner names its type. */
  private record Unparsed(String json) {}

  private final Map<String, float[]> vectors = new HashMap<>();
  private final Map<String, Object> values = new HashMap<>();

  /** Returns the state of any part, which is empty unless it is {@link Stateful}. */
  public static State of(Object part) {
    return switch (part) {
      case TypedStateful typed -> typed.save();
      case Stateful plain -> fromArrays(plain.state());
      default -> new State();
    };
  }

  /** Restores a part to this state, if it is {@link Stateful}. */
  public void loadInto(Object part) {
    if (part instanceof TypedStateful typed) {
      typed.load(this);
    } else if (part instanceof Stateful plain) {
      plain.restore(toArrays());
    }
  }

  /** Returns the states of some parts, each under a name and its position. */
  public static State ofEach(String name, List<?> parts) {
    State all = new State();
    for (int k = 0; k < parts.size(); k++) {
      all.putAll(name + k, of(parts.get(k)));
    }
    return all;
  }

  /** Gives each part its share of what {@link #ofEach} returned. */
  public void loadIntoEach(String name, List<?> parts) {
    for (int k = 0; k < parts.size(); k++) {
      under(name + k).loadInto(parts.get(k));
    }
  }

  /** Adds a vector, and returns this. */
  public State putVector(String name, float[] vector) {
    values.remove(name);
    vectors.put(name, vector);
    return this;
  }

  /** Adds a value, and returns this. */
  public State putValue(String name, Object value) {
    vectors.remove(name);
    values.put(name, value);
    return this;
  }

  /** Adds a value as {@link #json} gave it, and returns this. */
  public State putJson(String name, String json) {
    return putValue(name, new Unparsed(json));
  }

  /** Adds all of another state, and returns this. */
  public State putAll(State other) {
    other.vectors.forEach(this::putVector);
    other.values.forEach(this::putValue);
    return this;
  }

  /** Adds all of a part's state as {@code part/name}, and returns this. */
  public State putAll(String part, State other) {
    StateNames.prefix(part, other.vectors).forEach(this::putVector);
    StateNames.prefix(part, other.values).forEach(this::putValue);
    return this;
  }

  /** Returns what was put under a part, with its own names again. */
  public State under(String part) {
    State own = new State();
    own.vectors.putAll(StateNames.unprefix(part, vectors));
    own.values.putAll(StateNames.unprefix(part, values));
    return own;
  }

  /** Returns this state without one of its names. */
  public State without(String name) {
    State rest = new State().putAll(this);
    rest.vectors.remove(name);
    rest.values.remove(name);
    return rest;
  }

  /** Returns this state with copies of its vectors. */
  public State copy() {
    State copy = new State().putAll(this);
    copy.vectors.replaceAll((_, vector) -> vector.clone());
    return copy;
  }

  /** Returns the names of both vectors and values. */
  public Set<String> names() {
    return Sets.union(vectors.keySet(), values.keySet());
  }

  /** Returns the vectors by name. */
  public Map<String, float[]> vectors() {
    return Collections.unmodifiableMap(vectors);
  }

  /** Returns each value's JSON by name. */
  public Map<String, String> json() {
    return Maps.transformValues(
        values, value -> value instanceof Unparsed(String json) ? json : Json.COMPACT.text(value));
  }

  /** Returns a vector, or throws IllegalArgumentException if it is missing. */
  public float[] vector(String name) {
    return Optional.ofNullable(vectors.get(name)).orElseThrow(() -> missing(name));
  }

  /** Returns a value, or throws IllegalArgumentException if it is missing or of another type. */
  public <T> T value(String name, Class<T> type) {
    return find(name, type).orElseThrow(() -> missing(name));
  }

  /**
   * Returns a value, if there is one. A state of 0.9.0 or earlier has a vector in its place, which
   * is migrated.
   *
   * @throws IllegalArgumentException if it is of another type
   */
  public <T> Optional<T> find(String name, Class<T> type) {
    try {
      if (type.isInstance(values.get(name))) {
        return Optional.of(type.cast(values.get(name)));
      } else if (values.containsKey(name)) {
        return Optional.of(Json.parse(json().get(name), type));
      }
      return Optional.ofNullable(vectors.get(name)).map(floats -> FloatValues.read(floats, type));
    } catch (JsonParseException | ClassCastException e) {
      throw new IllegalArgumentException("the state's \"" + name + "\" is of another kind", e);
    }
  }

  private static IllegalArgumentException missing(String name) {
    return new IllegalArgumentException("the state has no \"" + name + "\"");
  }

  /**
   * Returns this state for the two channels that carry only floats: {@link Stateful#state}, and the
   * connection to a node. Each value becomes an array of its JSON's bytes.
   */
  public Map<String, float[]> toArrays() {
    Map<String, float[]> arrays = new HashMap<>(vectors);
    json().forEach((name, json) -> arrays.put(name + PACKED, pack(json)));
    return arrays;
  }

  /** Undoes {@link #toArrays}. It parses nothing, so the arrays may be hostile. */
  public static State fromArrays(Map<String, float[]> arrays) {
    State state = new State();
    arrays.forEach((name, array) -> {
      if (name.endsWith(PACKED)) {
        state.putJson(name.substring(0, name.length() - PACKED.length()), unpack(array));
      } else {
        state.putVector(name, array);
      }
    });
    return state;
  }

  private static float[] pack(String json) {
    byte[] bytes = json.getBytes(UTF_8);
    float[] packed = new float[Math.ceilDiv(bytes.length, BYTES_PER_FLOAT)];
    for (int i = 0; i < bytes.length; i++) {
      packed[i / BYTES_PER_FLOAT] += Byte.toUnsignedInt(bytes[i]) << shift(i);
    }
    return packed;
  }

  private static String unpack(float[] packed) {
    byte[] bytes = new byte[packed.length * BYTES_PER_FLOAT];
    for (int i = 0; i < bytes.length; i++) {
      bytes[i] = (byte) ((int) packed[i / BYTES_PER_FLOAT] >> shift(i));
    }
    return CharMatcher.is('\0').trimTrailingFrom(new String(bytes, UTF_8));
  }

  private static int shift(int position) {
    return Byte.SIZE * (position % BYTES_PER_FLOAT);
  }
}
