package dev.garrison.core.files;

import static java.lang.annotation.ElementType.RECORD_COMPONENT;
import static java.lang.annotation.ElementType.TYPE;
import static java.lang.annotation.RetentionPolicy.RUNTIME;

import com.google.gson.FormattingStyle;
import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonElement;
import com.google.gson.JsonParseException;
import com.google.gson.JsonSyntaxException;
import java.lang.annotation.Retention;
import java.lang.annotation.Target;

/**
 * Maps records to JSON and back, in one of four layouts. A component's key is its name, or its
 * {@code SerializedName}. Every key is required, unless the component is an optional or has a
 * {@link Default}, and unknown keys are ignored. Thread-safe.
 */
public enum Json {
  /** Writes one line without spaces. */
  COMPACT(new GsonBuilder()),
  /** Writes one line with a space after each separator. */
  SPACED(
      new GsonBuilder().setFormattingStyle(FormattingStyle.COMPACT.withSpaceAfterSeparators(true))),
  /** Writes a line for each value. */
  INDENTED(new GsonBuilder().setPrettyPrinting()),
  /** Also writes the keys whose values are null or empty optionals, which the others leave out. */
  INDENTED_WITH_NULLS(new GsonBuilder().setPrettyPrinting().serializeNulls());

  /** Spells a record's keys, or an enum's constants, like {@code last-step}. */
  @Retention(RUNTIME)
  @Target(TYPE)
  public @interface Hyphenated {}

  /** Lets a component's key be absent or null. */
  @Retention(RUNTIME)
  @Target(RECORD_COMPONENT)
  public @interface Default {
    /** The component's value in that case, as JSON. */
    String value() default "null";

    /** Whether that value is written. An unwritten NaN stands for the infinities too. */
    boolean written() default true;
  }

  /**
   * Puts the keys of a component, which is a record, beside those of its owner. An optional one is
   * present if its first key is.
   */
  @Retention(RUNTIME)
  @Target(RECORD_COMPONENT)
  public @interface Inline {}

  @SuppressWarnings("ImmutableEnumChecker") // Gson only caches its adapters
  private final Gson gson;

  Json(GsonBuilder layout) {
    gson =
        layout
            .disableHtmlEscaping()
            .serializeSpecialFloatingPointValues()
            .registerTypeAdapterFactory(new JsonAdapters())
            .create();
  }

  /** Returns a value's text, without a final line break. */
  public String text(Object value) {
    return gson.toJson(value);
  }

  /** Returns a value as Gson's tree. */
  public JsonElement tree(Object value) {
    return gson.toJsonTree(value);
  }

  /**
   * Reads a value without building its tree, which would take several times the memory.
   *
   * @throws JsonParseException with a clause for users, which quotes nothing from the text
   */
  public static <T> T parse(String text, Class<T> type) {
    T value;
    try {
      value = COMPACT.gson.fromJson(text, type);
    } catch (JsonSyntaxException e) {
      throw new JsonParseException("it is cut off, or is not the expected JSON", e);
    }
    if (value == null) {
      throw new JsonParseException("it is empty");
    }
    return value;
  }

  /** Reads a value from a tree, and refuses what {@link #parse(String, Class)} does. */
  public static <T> T parse(JsonElement tree, Class<T> type) {
    return parse(String.valueOf(tree), type);
  }
}
