package dev.garrison.core.text;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.primitives.Doubles;
import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import dev.garrison.core.NearestName;
import dev.garrison.core.UserException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;

/**
 * A value in a user's JSON, which knows where it stands. Comments, a comma before a closing
 * bracket, single quotes and bare words are accepted; a repeated key is not. Every failure is a
 * {@link UserException} of the form {@code FILE: nodes.a: problem (line 3, column 5)}. Immutable.
 */
public final class UserJson {
  /** The deepest nesting of lists and objects. */
  public static final int MAX_DEPTH = 64;

  /** The most values in one document. */
  public static final int MAX_VALUES = 2_000_000;

  private final JsonPlace place;

  // Exactly one of these three is not null
  private final JsonElement scalar;
  private final ImmutableList<UserJson> items;
  private final ImmutableMap<String, UserJson> members;

  UserJson(
      JsonPlace place,
      JsonElement scalar,
      ImmutableList<UserJson> items,
      ImmutableMap<String, UserJson> members) {
    this.place = place;
    this.scalar = scalar;
    this.items = items;
    this.members = members;
  }

  /** Reads a file through {@link UserText}. */
  public static UserJson read(Path file) {
    return parse(file.toString(), UserText.readAll(file));
  }

  /**
   * Reads a text.
   *
   * @param source begins each message; may be empty
   */
  public static UserJson parse(String source, String text) {
    return new JsonSyntax(source, text).document();
  }

  /** Whether a text begins with a brace, after any comments. */
  public static boolean beginsAsObject(String text) {
    return JsonSyntax.beginsAsObject(text);
  }

  /** Whether it is an object. */
  public boolean isObject() {
    return members != null;
  }

  /** Whether it is a list. */
  public boolean isList() {
    return items != null;
  }

  /** Whether it is {@code null}. */
  public boolean isNull() {
    return scalar instanceof JsonNull;
  }

  /** Whether it is a string. */
  public boolean isText() {
    return scalar instanceof JsonPrimitive value && value.isString();
  }

  /** The members of an object, in the order of the file. */
  public ImmutableMap<String, UserJson> members() {
    if (!isObject()) {
      throw expected("a JSON object");
    }
    return members;
  }

  /** The items of a list. */
  public ImmutableList<UserJson> items() {
    if (!isList()) {
      throw expected("a list");
    }
    return items;
  }

  /** A required member. */
  public UserJson get(String key) {
    UserJson member = members().get(key);
    if (member == null) {
      throw error("the key \"" + key + "\" is missing");
    }
    return member;
  }

  /** An optional member; empty also if it is {@code null}. */
  public Optional<UserJson> find(String key) {
    return Optional.ofNullable(members().get(key)).filter(member -> !member.isNull());
  }

  /** Refuses an object with any other key. */
  public void allowOnly(String... keys) {
    List<String> known = List.of(keys);
    for (String key : members().keySet()) {
      if (!known.contains(key)) {
        Optional<String> nearest =
            NearestName.of(key, known).map(name -> "did you mean \"" + name + "\"?");
        throw get(key)
            .error("unknown key")
            .withRemedy(nearest.orElse("known: " + String.join(", ", known)));
      }
    }
  }

  /** A string. */
  public String text() {
    if (!isText()) {
      throw expected("a text in quotes");
    }
    return scalar.getAsString();
  }

  /** A string, a number or a truth value, as it is spelled. */
  public String word() {
    return literal().orElseThrow(() -> expected("a text or a number"));
  }

  /** A finite number, with or without quotes. */
  public double real() {
    return number().orElseThrow(() -> expected("a number"));
  }

  /** A whole number of 32 bits, with or without quotes; {@code 3.0} is one. */
  public int integer() {
    return number()
        .filter(value -> value == value.intValue())
        .orElseThrow(() -> expected("an integer"))
        .intValue();
  }

  /** {@code true} or {@code false}, with or without quotes. */
  public boolean bool() {
    return literal()
        .filter(word -> word.matches("(?i)true|false"))
        .map(Boolean::valueOf)
        .orElseThrow(() -> expected("true or false"));
  }

  /** A copy as Gson's tree. Numbers keep their spelling. */
  public JsonElement tree() {
    return tree((copy, original) -> {});
  }

  /** As {@link #tree()}, and tells where each of its elements comes from. */
  public JsonElement tree(BiConsumer<JsonElement, UserJson> origins) {
    JsonElement copy = scalar;
    if (isObject()) {
      JsonObject object = new JsonObject();
      members.forEach((key, member) -> object.add(key, member.tree(origins)));
      copy = object;
    } else if (isList()) {
      JsonArray array = new JsonArray();
      items.forEach(item -> array.add(item.tree(origins)));
      copy = array;
    }
    origins.accept(copy, this);
    return copy;
  }

  /** An error about this value, with source, path, line and column. */
  public UserException error(String problem) {
    return place.error(problem);
  }

  /** The error {@code expected WHAT, got VALUE}. */
  public UserException expected(String what) {
    return error("expected " + what + ", got " + this);
  }

  /** Another error, with this value's source, path, line and column. */
  public UserException error(UserException cause) {
    return error(cause.getMessage()).because(cause);
  }

  /** A message that names its own subject, with line and column added. */
  public String located(String message) {
    return place.located(message);
  }

  /** The value on one line, shortened for a message. */
  @Override
  public String toString() {
    return Escape.excerpt(tree().toString());
  }

  private Optional<String> literal() {
    return scalar instanceof JsonPrimitive value
        ? Optional.of(value.getAsString())
        : Optional.empty();
  }

  private Optional<Double> number() {
    return literal()
        .filter(word -> word.matches("[-+.0-9eE]+"))
        .map(Doubles::tryParse)
        .filter(Double::isFinite);
  }
}
