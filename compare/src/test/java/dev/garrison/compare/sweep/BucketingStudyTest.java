package dev.garrison.compare.sweep;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import dev.garrison.runner.trainers.StopSignal;
import dev.garrison.testing.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs a row of {@code garrison reproduce bucketing} on generated data, which needs no files. */
@Tag("gate")
class BucketingStudyTest {
  private static final Path STUDY = Path.of("../examples/published/bucketing.json");

  @Test
  void bucketingWinsBackTenPointsThatMimicTakesFromRfa(@TempDir Path dir) throws IOException {
    JsonObject grid = JsonParser.parseString(Files.readString(STUDY)).getAsJsonObject();
    grid.addProperty("experiment", "blobs,classes:10,clusters:10,features:20");
    grid.addProperty("learning-rate", 0.05);
    grid.addProperty("max-step", 200);
    grid.addProperty("seeds", 1);
    Path file = Files.writeString(dir.resolve("grid.json"), grid.toString());
    String command =
        "%s --dir %s --processes 1 --where partition=sorted --where aggregator=rfa"
            .formatted(file, dir);
    Outcome outcome = Outcome.of(() -> Sweep.run(new StopSignal(), command.split(" ")));
    assertEquals(0, outcome.status(), outcome.err());
    // Seeds 1 to 3 gain 16 points on average. No cell's standard
    // deviation reaches one point.
    double gain = percent(outcome, "bucketing") - percent(outcome, "none");
    assertTrue(gain >= 10, outcome.out());
  }

  private static double percent(Outcome outcome, String preAggregator) {
    Matcher row =
        Pattern.compile("(?m)^%s +1 +([0-9.]+) ".formatted(preAggregator)).matcher(outcome.out());
    assertTrue(row.find(), outcome.out());
    return Double.parseDouble(row.group(1));
  }
}
