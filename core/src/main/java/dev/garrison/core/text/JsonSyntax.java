package dev.garrison.core.text;

import com.google.common.base.Ascii;
import com.google.common.base.Throwables;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.primitives.ImmutableIntArray;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import com.google.gson.Strictness;
import com.google.gson.stream.JsonReader;
import com.google.gson.stream.JsonToken;
import java.io.CharArrayReader;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.PrimitiveIterator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Builds a {@link UserJson} from Gson's tokens, and adds places, limits and plain messages. */
final class JsonSyntax {
  /** A comment (group 1), a quoted text, a bare word or a sign. */
  private static final Pattern PIECE =
      Pattern.compile(
          "((?://|#)[^\\r\\n]*+|/\\*.*?\\*/)|/\\*.*"
              + "|\"(?:[^\"\\\\]++|\\\\.)*+\"?|'(?:[^'\\\\]++|\\\\.)*+'?"
              + "|[^\\s/#,;:=\\[\\]{}]++|=>|\\S",
          Pattern.DOTALL);

  private static final Pattern LOCATION = Pattern.compile("line (\\d+) column (\\d+)");

  private final String source;
  private final String text;

  /** Line and column of each key and value, in order. Gson does not tell where a token begins. */
  private final ImmutableIntArray.Builder starts = ImmutableIntArray.builder();

  private int line = 1;
  private int lineStart;
  private int counted;

  JsonSyntax(String source, String text) {
    this.source = source;
    this.text = text.startsWith("\uFEFF") ? text.substring(1) : text;
  }

  UserJson document() {
    JsonReader reader = new JsonReader(new CharArrayReader(scan()));
    reader.setStrictness(Strictness.LENIENT);
    PrimitiveIterator.OfInt places = starts.build().stream().iterator();
    try {
      UserJson json = value(reader, places, next(places, null, source), 0);
      if (places.hasNext() || reader.peek() != JsonToken.END_DOCUMENT) {
        throw next(places, null, source)
            .error("not JSON: more text follows the end")
            .withRemedy("check the brackets");
      }
      return json;
    } catch (IOException | JsonParseException e) {
      Matcher at = LOCATION.matcher(reader.toString());
      JsonPlace place =
          at.find()
              ? new JsonPlace(
                  null,
                  source,
                  Integer.parseInt(at.group(1)),
                  Math.max(1, Integer.parseInt(at.group(2)) - 1))
              : at(text.length());
      throw place.error("not JSON: " + problem(Throwables.getRootCause(e))).because(e);
    }
  }

  /** Notes the starts, and blanks each comma before a closing bracket, which Gson reads as null. */
  private char[] scan() {
    char[] cleaned = text.toCharArray();
    char previous = '[';
    int previousAt = 0;
    int values = 0;
    for (Matcher piece = PIECE.matcher(text); piece.find(); ) {
      if (piece.start(1) >= 0) {
        continue;
      }
      char c = cleaned[piece.start()] == ';' ? ',' : cleaned[piece.start()];
      if (c == ',' && "[{,:=".indexOf(previous) >= 0) {
        throw at(piece.start()).error("not JSON: expected a value before the comma");
      } else if ("“”„‘’\u00a0".indexOf(c) >= 0) {
        throw at(piece.start())
            .error("not JSON: a typographic quote or a no-break space")
            .withRemedy("type a plain one");
      } else if (text.startsWith("```", piece.start())) {
        throw at(piece.start()).error("not JSON: a Markdown fence").withRemedy("remove that line");
      } else if ((c == ']' || c == '}') && previous == ',') {
        cleaned[previousAt] = ' ';
      } else if ("]},:=".indexOf(c) < 0) {
        JsonPlace place = at(piece.start());
        starts.add(place.line()).add(place.column());
        // A member is counted at its key
        if (previous != ':' && previous != '=' && ++values > UserJson.MAX_VALUES) {
          throw place.error("more values than the limit of " + UserJson.MAX_VALUES);
        }
      }
      previous = c;
      previousAt = piece.start();
    }
    return cleaned;
  }

  private UserJson value(
      JsonReader reader, PrimitiveIterator.OfInt places, JsonPlace place, int depth)
      throws IOException {

    JsonToken token = reader.peek();
    if (token != JsonToken.BEGIN_ARRAY && token != JsonToken.BEGIN_OBJECT) {
      return new UserJson(place, JsonParser.parseReader(reader), null, null);
    }
    if (depth == UserJson.MAX_DEPTH) {
      throw new JsonPlace(null, source, place.line(), place.column())
          .error("nested deeper than the limit of " + UserJson.MAX_DEPTH + " levels");
    }
    if (token == JsonToken.BEGIN_ARRAY) {
      ImmutableList.Builder<UserJson> items = ImmutableList.builder();
      reader.beginArray();
      for (int k = 0; reader.hasNext(); k++) {
        items.add(value(reader, places, next(places, place, k), depth + 1));
      }
      reader.endArray();
      return new UserJson(place, null, items.build(), null);
    }
    Map<String, UserJson> members = new LinkedHashMap<>();
    reader.beginObject();
    while (reader.hasNext()) {
      String key = reader.nextName();
      JsonPlace member = next(places, place, key);
      if (members.containsKey(key)) {
        throw member.error("given twice").withRemedy("give each key once");
      }
      // Skips the value's own start
      next(places, place, key);
      members.put(key, value(reader, places, member, depth + 1));
    }
    reader.endObject();
    return new UserJson(place, null, null, ImmutableMap.copyOf(members));
  }

  private JsonPlace next(PrimitiveIterator.OfInt places, JsonPlace parent, Object step) {
    return places.hasNext()
        ? new JsonPlace(parent, step, places.nextInt(), places.nextInt())
        : at(text.length());
  }

  /** The place of an offset that is not before the last one asked for. */
  private JsonPlace at(int offset) {
    for (; counted < offset; counted++) {
      char c = text.charAt(counted);
      if (c == '\n' || (c == '\r' && !text.startsWith("\n", counted + 1))) {
        line++;
        lineStart = counted + 1;
      }
    }
    return new JsonPlace(null, source, line, offset - lineStart + 1);
  }

  private String problem(Throwable cause) {
    String said = String.valueOf(cause.getMessage()).replaceFirst("(?s) at line .*", "");
    if (said.contains("escape")) {
      return "a backslash must be doubled";
    }
    return switch (said) {
      case "End of input" -> text.isBlank() ? "it is empty" : "it ends too early";
      case "Unterminated object" -> "expected a comma or }";
      case "Unterminated array" -> "expected a comma or ]";
      case "Unterminated string" -> "a closing quote is missing";
      case "Expected name" -> "expected a key";
      case "Expected value", "Unexpected value" -> "expected a value";
      default -> Ascii.toLowerCase(said);
    };
  }

  static boolean beginsAsObject(String text) {
    return PIECE
        .matcher(text)
        .results()
        .filter(piece -> piece.start(1) < 0)
        .findFirst()
        .filter(piece -> piece.group().equals("{"))
        .isPresent();
  }
}
