package dev.garrison.runner.shortform;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.runner.scenarios.Runs;
import dev.garrison.runner.training.TrainedModel;
import dev.garrison.testing.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("gate")
class ShortFormTextTest {
  @TempDir private Path folder;
  private final Random random = new Random(1);

  private String noise() {
    return random.ints(4, 0, 30).mapToObj(word -> "w" + word).collect(Collectors.joining(" "));
  }

  private String review(int row) {
    return noise() + (row % 2 == 0 ? " 很好" : " 太差");
  }

  private void write(String header, int rows, IntFunction<String> row) throws IOException {
    Files.write(
        folder.resolve("t.csv"),
        Stream.concat(Stream.of(header), IntStream.range(0, rows).mapToObj(row)).toList());
  }

  private Outcome train(String run, String... options) {
    List<String> words =
        new ArrayList<>(
            List.of(folder.resolve("t.csv").toString(), "--label", "y", "text-buckets:64"));
    words.addAll(List.of(options));
    words.addAll(
        List.of(
            "--max-step",
            "40",
            "--no-progress",
            "--checkpoint-dir",
            folder.resolve(run).toString()));
    Outcome outcome = Runs.run(words);
    assertEquals(0, outcome.status(), outcome.err());
    return outcome;
  }

  @Test
  void onlyHelpfulProseIsUsedAndLaterRunsKeepIt() throws IOException {
    write("remark,review,y", 200, row -> noise() + "," + review(row) + "," + row % 2);
    Outcome first = train("run");
    assertTrue(first.out().contains("the words of the column review as inputs"), first.out());
    assertTrue(first.out().contains("no inputs from the words of the column remark"), first.out());
    assertTrue(first.out().contains("text:review+remark uses them"), first.out());
    assertFalse(first.err().contains("category:"), first.err());
    assertFalse(first.err().contains("warn"), first.err());
    assertEquals(1, first.result("top1-X-acc"));
    assertEquals(80, train("run").result("step"));
    assertEquals(
        1, train("next", "--init-from", folder.resolve("run").toString()).result("top1-X-acc"));
    try (TrainedModel model = TrainedModel.load(folder.resolve("run"))) {
      model.save(folder.resolve("export"));
    }
    try (TrainedModel model = TrainedModel.load(folder.resolve("export"))) {
      assertEquals("0", model.predict(Map.of("review", "w1 很好")).label());
      assertEquals("1", model.predict(Map.of("review", "w1 太差")).label());
    }
  }

  @Test
  void aRaterWhoSwapsLabelsIsNamedAndNoTextIsOnBothSides() throws IOException {
    List<String> texts = IntStream.range(0, 200).mapToObj(this::review).toList();
    write(
        "review,rater,y",
        600,
        row -> texts.get(row / 3) + ",r" + row % 7 + "," + (row / 3 + (row % 7 == 4 ? 1 : 0)) % 2);
    String out = train("run", "--source", "rater").out();
    assertTrue(out.contains("text:review") && out.contains("split-by:review"), out);
    assertTrue(Pattern.compile("exclude-sources:r4\\s").matcher(out).find(), out);
  }

  @Test
  void aFullCommandKeepsItsReadingAndNamesTheRemedy() throws IOException {
    write("review,x,y", 60, row -> review(row) + "," + random.nextGaussian() + "," + row % 2);
    Outcome full =
        Runs.run(
            List.of(
                "--dataset",
                "csv,label:y,identifiers:drop,file:" + folder.resolve("t.csv"),
                "--aggregator",
                "average",
                "--nb-workers",
                "1",
                "--max-step",
                "1",
                "--checkpoint-dir",
                "-"));
    assertTrue(
        full.err()
            .contains("holds free text, and is left out; to learn from its words, say text:review"),
        full.err());
  }
}
