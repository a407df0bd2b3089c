package dev.garrison.data.sparse;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;
import dev.garrison.core.UserException;
import dev.garrison.core.text.UserJson;
import dev.garrison.experiments.schema.Schema;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class TextRevisionTest {
  private static List<String> tokens(String text, int revision) {
    List<String> tokens = new ArrayList<>();
    Tokenizer.split(text, revision, tokens::add);
    return tokens;
  }

  /** The file's buckets were computed from its tokens by Python's mmh3. */
  @Test
  void thePublishedVectorsHold() {
    for (UserJson vector : UserJson.read(Path.of("../docs/text-vectors.json")).items()) {
      String text = vector.get("text").text();
      List<String> tokens = vector.get("tokens").items().stream().map(UserJson::text).toList();
      int[] buckets = vector.get("buckets").items().stream().mapToInt(UserJson::integer).toArray();
      for (UserJson revision : vector.get("revisions").items()) {
        assertEquals(tokens, tokens(text, revision.integer()));
        assertArrayEquals(buckets, TextHashing.encode(text, 4096, revision.integer()).indices());
      }
    }
  }

  /** Each character is tried within a word, doubled, and before an accent that could pass it. */
  @Test
  void everyJdkGivesTheTokensOfJdk17() {
    Hasher hasher = Hashing.murmur3_32_fixed().newHasher();
    // The other planes hold nothing, or characters for private use
    IntStream.concat(IntStream.range(0, 0x34000), IntStream.range(0xE0000, 0xE1000))
        .mapToObj(point -> "a" + Character.toString(point).repeat(2) + "\u0323b")
        .forEach(text -> hasher.putUnencodedChars(tokens(text, 2).toString()));
    assertEquals("aabef527", hasher.hash().toString());
  }

  private static Schema schema(String more) {
    return Schema.parse(
        "{format: 4, inputs: table, label: {name: y, kind: number}, columns: [{name: t, kind: text"
            + more
            + "}]}",
        "test");
  }

  @Test
  void onlyALaterRevisionChangesASchemasDigest() {
    Schema first = schema("");
    Schema second = schema(", revision: 2");
    assertEquals(first, schema(", revision: 1"));
    assertFalse(first.toJson().contains("revision"));
    assertEquals(second, Schema.parse(second.toJson(), "test"));
    assertNotEquals(first.digest(), second.digest());
    String refusal = assertThrows(UserException.class, () -> schema(", revision: 3")).getMessage();
    assertTrue(refusal.contains("revision: expected 1 to 2, got 3"), refusal);
  }
}
