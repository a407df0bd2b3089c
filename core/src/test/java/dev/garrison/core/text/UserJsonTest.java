package dev.garrison.core.text;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;
import dev.garrison.core.UserException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UserJsonTest {
  private static final String SIGNS = "ab1 ,;:=>[]{}\"'\\/*#\né";

  @Test
  void commentsAndLastCommasChangeNoDocument() {
    Random random = new Random(1);
    for (int trial = 0; trial < 500; trial++) {
      JsonElement tree = tree(random, 4);
      String text = typed(tree, random);
      assertEquals(tree.toString(), UserJson.parse("f", text).tree().toString(), text);
    }
  }

  @Test
  void aDamagedDocumentIsReadAsGsonDoesOrRefusedWithItsPlace() {
    Random random = new Random(2);
    for (int trial = 0; trial < 3000; trial++) {
      StringBuilder damaged = new StringBuilder("[" + tree(random, 3) + "]");
      damaged.setCharAt(
          random.nextInt(damaged.length()), SIGNS.charAt(random.nextInt(SIGNS.length())));
      String text = damaged.toString();
      try {
        JsonElement read = UserJson.parse("f", text).tree();
        if (!text.matches("(?s).*[,;]\\s*[}\\]].*")) {
          assertEquals(JsonParser.parseString(text), read, text);
        }
      } catch (UserException e) {
        assertTrue(e.getMessage().matches("f: .* \\(line \\d+, column \\d+\\).*"), e.getMessage());
      }
    }
  }

  @Test
  void readsRelaxedSpellings() {
    assertEquals(
        "{\"a\":\"it's\",\"b\":[1e-3,null],\"c\":true}",
        UserJson.parse("f", "\uFEFF{a: it's, 'b' = [1e-3, null,]; c => True}").toString());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "{a: {b: 1,~ b: 2}} | a.b: given twice (line 2, column 2); give each key once",
        "{a: 1~ b: 2} | not JSON: expected a comma or } (line 2, column 2)",
        "[1,,2] | not JSON: expected a value before the comma (line 1, column 4)",
        "{} {} | not JSON: more text follows the end (line 1, column 4); check the brackets",
        "[\"C:\\data\"] | not JSON: a backslash must be doubled (line 1, column 6)",
        "'' | not JSON: it is empty (line 1, column 1)",
        "```json~{}~``` | not JSON: a Markdown fence (line 1, column 1); remove that line",
        "{b: 1} | the key \"a\" is missing (line 1, column 1)",
        "{a: 1} | a: expected a list, got 1 (line 1, column 2)",
        "{a: [1.0, \"2\",~  0.9]} | a[2]: expected an integer, got 0.9 (line 2, column 3)",
        "{a: [4294967297]} | a[0]: expected an integer, got 4294967297 (line 1, column 6)"
      })
  void errorsNamePathLineAndColumn(String text, String message) {
    assertEquals("f: " + message, refusal(text.replace('~', '\n')));
  }

  @Test
  void checksTruthValuesAndKeys() {
    UserJson json = UserJson.parse("f", "{scale: 'false', mean: NaN}");
    assertFalse(json.get("scale").bool());
    assertThrows(UserException.class, json.get("mean")::bool);
    assertThrows(UserException.class, json.get("mean")::real);
    assertEquals(
        "f: scale: unknown key (line 1, column 2); did you mean \"scaled\"?",
        assertThrows(UserException.class, () -> json.allowOnly("scaled", "mean")).getMessage());
  }

  @Test
  @Tag("gate")
  void limitsNestingAndValues() {
    assertTrue(UserJson.parse("f", "[".repeat(64) + "]".repeat(64)).isList());
    assertEquals(
        "f: nested deeper than the limit of 64 levels (line 1, column 65)",
        refusal("[".repeat(50_000)));
    assertTrue(refusal("[" + "1,".repeat(UserJson.MAX_VALUES) + "]").contains("limit of 2000000"));
  }

  private static String refusal(String text) {
    return assertThrows(
            UserException.class,
            () -> UserJson.parse("f", text).get("a").items().forEach(UserJson::integer))
        .getMessage();
  }

  private static JsonElement tree(Random random, int depth) {
    int kind = random.nextInt(depth == 0 ? 4 : 9);
    JsonArray list = new JsonArray();
    JsonObject object = new JsonObject();
    for (int k = kind < 4 ? 0 : random.nextInt(4); k > 0; k--) {
      JsonElement child = tree(random, depth - 1);
      list.add(child);
      object.add(word(random), child);
    }
    return switch (kind) {
      case 0 -> JsonNull.INSTANCE;
      case 1 -> new JsonPrimitive(random.nextBoolean());
      case 2 -> new JsonPrimitive(random.nextGaussian());
      case 3 -> new JsonPrimitive(word(random));
      case 4, 5 -> list;
      default -> object;
    };
  }

  private static String word(Random random) {
    return random
        .ints(random.nextInt(6), 0, SIGNS.length())
        .mapToObj(k -> SIGNS.substring(k, k + 1))
        .collect(Collectors.joining());
  }

  private static String typed(JsonElement json, Random random) {
    String gap =
        List.of("", " ", "\r\n\t", "// it's, ]\n", "/* \", */", "# {\n").get(random.nextInt(6));
    List<String> parts = new ArrayList<>();
    if (json instanceof JsonArray list) {
      list.forEach(item -> parts.add(typed(item, random)));
    } else if (json instanceof JsonObject object) {
      object
          .asMap()
          .forEach(
              (key, value) -> parts.add(new JsonPrimitive(key) + gap + ":" + typed(value, random)));
    } else {
      return gap + json + gap;
    }
    String body =
        String.join(",", parts) + (!parts.isEmpty() && random.nextBoolean() ? "," : "") + gap;
    return json.isJsonArray() ? "[" + body + "]" : "{" + body + "}";
  }
}
