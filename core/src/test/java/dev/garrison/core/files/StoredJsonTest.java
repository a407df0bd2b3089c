package dev.garrison.core.files;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.google.gson.annotations.SerializedName;
import dev.garrison.core.UserException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StoredJsonTest {
  @Json.Hyphenated
  enum State {
    NEVER_STARTED
  }

  record Score(
      @SerializedName("at") Instant time,
      @Json.Default(value = "NaN", written = false) double loss) {}

  @Json.Hyphenated
  record Run(
      long lastStep,
      OptionalLong until,
      @Json.Inline Optional<Score> score,
      Optional<State> state,
      @Json.Default("false") boolean kept,
      @Json.Default(value = "[]", written = false) List<String> notes) {
    Run {
      if (lastStep < 0) {
        throw new IllegalArgumentException();
      }
    }
  }

  private static final StoredJson<Run> RUNS =
      new StoredJson<>(Run.class, StoredFormat.STATUS, Json.COMPACT, "restore it");
  private static final Path FILE = Path.of("run.json");

  @Test
  void everyComponentSurvivesItsFile(@TempDir Path folder) throws IOException {
    Run run =
        new Run(
            Long.MAX_VALUE,
            OptionalLong.of(3),
            Optional.of(new Score(Instant.EPOCH, 0.5)),
            Optional.of(State.NEVER_STARTED),
            true,
            List.of("<é>"));
    Path file = folder.resolve(FILE);
    assertEquals(Optional.empty(), RUNS.find(file));
    RUNS.write(file, run);
    assertEquals(
        """
        {"format":1,"last-step":9223372036854775807,"until":3,"at":"1970-01-01T00:00:00Z",\
        "loss":0.5,"state":"never-started","kept":true,"notes":["<é>"]}
        """,
        Files.readString(file));
    assertEquals(run, RUNS.read(file));
  }

  @Test
  void onlyOptionalsAndDefaultsMayBeAbsent() {
    Run run = RUNS.parse(FILE, "{\"format\":1,\"last-step\":2,\"until\":null,\"unknown\":[1]}");
    assertEquals(
        new Run(2, OptionalLong.empty(), Optional.empty(), Optional.empty(), false, List.of()),
        run);
    assertEquals("{\"format\":1,\"last-step\":2,\"kept\":false}\n", RUNS.text(run));
  }

  @Test
  void anUnwrittenNanStandsForInfinityToo() {
    String text = Json.COMPACT.text(new Score(Instant.EPOCH, Double.POSITIVE_INFINITY));
    assertEquals("{\"at\":\"1970-01-01T00:00:00Z\"}", text);
    assertEquals(Double.NaN, Json.parse(text, Score.class).loss());
  }

  @Test
  void anInlineNumberMayBeInfinite() {
    record Loss(double loss) {}
    record Result(@Json.Inline Loss last) {}
    Result diverged = new Result(new Loss(Double.POSITIVE_INFINITY));
    assertEquals("{\"loss\":Infinity}", Json.COMPACT.text(diverged));
    assertEquals(diverged, Json.parse("{\"loss\":Infinity}", Result.class));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ''|it is empty
          []|it is cut off, or is not the expected JSON
          {"format":1,"last-step":2|it is cut off, or is not the expected JSON
          {"format":1,"last-step":2} {}|it is cut off, or is not the expected JSON
          {"last-step":2}|the key "format" is missing
          {"format":1}|the key "last-step" is missing
          {"format":1,"last-step":null}|the key "last-step" is missing
          {"format":1,"last-step":2.5}|the key "last-step" has a wrong value
          {"format":1,"last-step":2,"last-step":3}|the key "last-step" occurs twice
          {"format":1,"last-step":2,"kept":"yes"}|the key "kept" has a wrong value
          {"format":1,"last-step":2,"notes":[null]}|the key "notes" has a wrong value
          {"format":1,"last-step":2,"state":"lost"}|the key "state" has a wrong value
          {"format":1,"last-step":2,"at":"noon"}|expected a time like 2030-01-31T12:00:00Z
          {"format":1,"last-step":-2}|it has impossible values
          """)
  void damageIsRefusedInOneLine(String text, String problem) {
    assertEquals("run.json: is damaged (" + problem + "); restore it", refusal(text));
  }

  @Test
  void aLaterFormatIsRefusedWhateverItsKeys() {
    assertEquals(
        "run.json: has format 2, and this release reads up to format 1; upgrade Garrison",
        refusal("{\"last-step\":{},\"format\":2}"));
  }

  private static String refusal(String text) {
    return assertThrows(UserException.class, () -> RUNS.parse(FILE, text)).getMessage();
  }
}
