package dev.garrison.tools.predict;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.base.Splitter;
import com.google.common.primitives.Ints;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import dev.garrison.core.UserException;
import dev.garrison.results.votes.Plurality;
import dev.garrison.testing.Printed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class VoteClassesTest {
  private static VoteClasses infer(String... lists) {
    return VoteClasses.infer(
        Stream.of(lists).map(Splitter.on('/')::splitToList).toList(), lists.length, 1);
  }

  private static List<String> texts(JsonElement vector, String key) {
    return vector.getAsJsonObject().getAsJsonArray(key).asList().stream()
        .map(JsonElement::getAsString)
        .toList();
  }

  @Test
  void theVectorsSharedWithPythonHold() throws IOException {
    JsonObject shared =
        JsonParser.parseString(
                Files.readString(Path.of("../results/src/test/resources/votes.json")))
            .getAsJsonObject();
    for (JsonElement vector : shared.getAsJsonArray("spellings")) {
      VoteClasses classes =
          VoteClasses.listed(List.of(vector.getAsJsonObject().get("class").getAsString(), "z"));
      texts(vector, "same")
          .forEach(name -> assertEquals(0, classes.votesFor(List.of(name))[0], name));
      texts(vector, "other")
          .forEach(name -> assertEquals(Double.NaN, classes.votesFor(List.of(name))[0], name));
    }
    for (JsonElement vector : shared.getAsJsonArray("members")) {
      VoteClasses classes = VoteClasses.listed(texts(vector, "classes"));
      Plurality vote =
          new Plurality(classes.votesFor(texts(vector, "answers")), classes.names().size());
      assertEquals(
          vector.getAsJsonObject().get("winner").getAsString(), classes.names().get(vote.winner()));
      assertEquals(vector.getAsJsonObject().get("lead").getAsInt(), vote.lead());
    }
  }

  @Test
  @Tag("gate")
  void aCertifiedAnswerIsThatOfTheHonestModelsWhateverClassesTheyList() {
    Random random = new Random(1);
    int certified = 0;
    for (int trial = 0; trial < 5000; trial++) {
      int f = 1 + random.nextInt(2);
      int models = 2 * f + 1 + random.nextInt(4);
      List<List<String>> lists = new ArrayList<>();
      int[] honest = new int[5];
      for (int model = 0; model < models; model++) {
        // All honest models know the classes 1 and 3. Each model answers the first of its list.
        boolean lies = model < f;
        List<Integer> own = new ArrayList<>();
        IntStream.concat(lies ? random.ints(2, 0, 5) : IntStream.of(1, 3), random.ints(1, 0, 5))
            .forEach(own::add);
        Collections.shuffle(own, random);
        honest[own.get(0)] += lies ? 0 : 1;
        lists.add(
            own.stream().map(k -> k + List.of("", ".0", ".00").get(random.nextInt(3))).toList());
      }
      VoteClasses classes = VoteClasses.infer(lists, models, f);
      Plurality vote =
          new Plurality(
              lists.stream().mapToDouble(own -> classes.votesFor(own)[0]).toArray(),
              classes.names().size());
      if (vote.isCertified(f)) {
        certified++;
        assertEquals(
            Ints.indexOf(honest, Ints.max(honest)),
            Double.parseDouble(classes.names().get(vote.winner())),
            lists::toString);
      }
    }
    assertTrue(certified > 500, "certified answers: " + certified);
  }

  @Test
  void aLiarCannotDecideATieByLeavingARareClassUnlisted() {
    VoteClasses classes = infer("a/b/c", "b/c", "b/c");
    assertFalse(new Plurality(classes.votesFor(List.of("a", "b", "b")), 2).isCertified(1));
  }

  @ParameterizedTest
  @CsvSource({"no/yes, No/Yes", "a b/c, ab/c", "0/1, False/True", "0.5/1, 0.50/1"})
  void similarSpellingsAreRefusedUnlessOnlyALiarUsesThem(String usual, String other) {
    String said =
        assertThrows(UserException.class, () -> infer(usual, usual, other, other, other))
            .getMessage();
    assertTrue(said.contains("spell one class in several ways"), said);
    assertEquals(usual, String.join("/", infer(other + "/" + other, usual, usual).names()));
  }

  @Test
  void aLiarCannotRespellTheAnswers() {
    assertEquals(List.of("0.0", "1.0"), infer("1/0", "0.0/1.0", "1.0/0.0").names());
  }

  @Test
  void modelsMayTellUpperFromLowerCase() {
    try (Printed printed = new Printed()) {
      assertEquals(List.of("A", "a"), infer("a/b", "a/A", "A/a").names());
      assertTrue(printed.err().contains("different classes: \"A\", \"a\""), printed.err());
    }
  }

  @Test
  void modelsWithoutACommonClassGetAWarning() {
    List<Ballot> ballots =
        Stream.of(List.of("no", "yes"), List.of("N", "Y"))
            .map(own ->
                new Ballot(
                    own.get(0),
                    new ModelClaims(
                        "y",
                        own,
                        true,
                        List.of(),
                        List.of(),
                        ModelClaims.Origin.UNKNOWN,
                        List.of()),
                    Path.of("votes")))
            .toList();
    try (Printed printed = new Printed()) {
      infer("no/yes", "no/yes", "N/Y", "N/Y").warnOfMismatches(ballots);
      assertTrue(printed.err().contains("no and N have no class in common"), printed.err());
    }
  }
}
