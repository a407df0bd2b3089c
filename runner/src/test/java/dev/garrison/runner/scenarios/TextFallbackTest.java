package dev.garrison.runner.scenarios;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ObjectArrays;
import dev.garrison.core.UserException;
import dev.garrison.runner.outcome.RunOutcome;
import dev.garrison.runner.shortform.ShortForm;
import dev.garrison.runner.training.TrainedModel;
import dev.garrison.testing.Outcome;
import dev.garrison.testing.Printed;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each order has a remark that was written after the outcome, so new orders have none. */
@Tag("gate")
class TextFallbackTest {
  private static final Map<String, Object> NEW_ORDER = Map.of("days", 2, "price", 35.5);
  private static final String NEW_ORDERS = "days,price\n2,35.5\n13,41\n";

  @TempDir private static Path folder;
  private static Outcome first;

  @BeforeAll
  static void trainWithAndWithoutText() throws IOException {
    Random random = new Random(1);
    StringBuilder table = new StringBuilder("days,price,remark,returned\n");
    for (int row = 0; row < 150; row++) {
      int days = random.nextInt(15);
      boolean returned = random.nextInt(15) < days;
      String remark = "a" + row % 13 + " b" + row / 13 + (returned ? " refund" : " thanks");
      table.append(
          days + "," + (20 + 40 * random.nextFloat()) + "," + remark + "," + returned + "\n");
    }
    Files.writeString(folder.resolve("orders.csv"), table);
    first = shortForm("run", "text-buckets:64", "--export-dir", folder + "/export");
    shortForm("control", "text:()");
  }

  private static Outcome shortForm(String run, String... more) {
    String[] start = {
      "--max-step", "20", "--model", "jvm-logistic", "--label", "returned", folder + "/orders.csv"
    };
    return train(run, ObjectArrays.concat(start, more, String.class));
  }

  private static Outcome train(String run, String... options) {
    List<String> words = new ArrayList<>(List.of(options));
    words.addAll(List.of("--no-progress", "--checkpoint-dir", folder + "/" + run));
    Outcome outcome = Runs.run(words);
    assertEquals(0, outcome.status(), outcome.err());
    return outcome;
  }

  /** Returns a table's predictions as the output, with the warnings. */
  private static Outcome predict(String dir, String table) throws IOException {
    Path input = Files.writeString(folder.resolve("new.csv"), table);
    return Outcome.of(() -> {
      try (TrainedModel model = TrainedModel.load(folder.resolve(dir))) {
        model.writeCsv(input, "", List.of("days"), System.out);
        return 0;
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    });
  }

  @Test
  void theRunWarnsOfTheLeakAndPrintsOneCommand() {
    assertTrue(first.err().contains("column remark alone nearly gives the label"), first.err());
    assertEquals(1, first.out().lines().filter(line -> line.startsWith("command:")).count());
  }

  @Test
  void aSubmittedRunWarnsThatItNeedsTheChosenText() {
    String warning = "gets no model for tables without its text (remark)";
    assertTrue(warningsBeforeSubmission("text-buckets:64").contains(warning));
    assertFalse(warningsBeforeSubmission("text:remark").contains(warning));
    assertFalse(first.err().contains(warning));
  }

  private static String warningsBeforeSubmission(String argument) {
    String[] options =
        "--label returned --model jvm-logistic --max-step 20 --client 127.0.0.1:1".split(" ");
    String[] table = {folder + "/orders.csv", argument};
    ShortForm form =
        ShortForm.parse(ObjectArrays.concat(table, options, String.class)).orElseThrow();
    try (Printed printed = new Printed()) {
      form.expand();
      return printed.err();
    }
  }

  @Test
  void aTableWithoutTheColumnGetsTheAnswersOfARunWithoutText() throws IOException {
    try (TrainedModel model = TrainedModel.load(folder.resolve("run"))) {
      model.save(folder.resolve("saved"));
    }
    for (String dir : List.of("run", "export", "saved")) {
      Outcome outcome = predict(dir, NEW_ORDERS);
      assertEquals(predict("control", NEW_ORDERS).out(), outcome.out());
      assertTrue(outcome.err().contains("lacks text that the model takes"), outcome.err());
    }
  }

  @Test
  void onlyTheRowsWithAnEmptyTextGetThem() throws IOException {
    String header = "days,price,remark\n";
    Outcome mixed = predict("run", header + "2,35.5,\n1,30,a refund\n13,41,\n");
    List<String> lines = new ArrayList<>(mixed.out().lines().toList());
    assertTrue(lines.remove(2).startsWith("1,true,"), mixed.out());
    assertEquals(predict("control", NEW_ORDERS).out().lines().toList(), lines);
    assertTrue(mixed.err().contains("in 2 rows, unlike the training table"), mixed.err());
    assertFalse(predict("run", header + "1,30,a refund\n").err().contains("warn"));
  }

  @Test
  void mapsArraysAndVotesGetThemFromAPackedExport() throws IOException {
    Path export = folder.resolve("export");
    try (FileSystem zip =
            FileSystems.newFileSystem(folder.resolve("m.zip"), Map.of("create", true));
        Stream<Path> files = Files.walk(export)) {
      for (Path file : files.toList()) {
        Files.copy(file, zip.getPath(folder.relativize(file).toString()));
      }
      try (TrainedModel model = TrainedModel.load(zip.getPath("export"));
          TrainedModel control = TrainedModel.load(folder.resolve("control"))) {
        float[] expected = control.predict(NEW_ORDER).probabilities();
        assertArrayEquals(expected, model.predict(NEW_ORDER).probabilities());
        assertArrayEquals(
            expected,
            model.predict(Map.of("days", 2, "price", 35.5, "remark", " ")).probabilities());
        assertArrayEquals(expected, model.predict(2, 35.5f).probabilities());
        assertArrayEquals(
            expected, model.predict(new float[][] {{2, 35.5f}}).get(0).probabilities());
        List<Double> votes = new ArrayList<>();
        model.votes(Files.writeString(folder.resolve("new.csv"), NEW_ORDERS), "", votes::add);
        assertEquals(List.of(0.0, 1.0), votes);
      }
    }
  }

  @Test
  void theSecondModelIsRepeatedResumedAndOverwrittenWithItsRun() throws IOException {
    train("again", "--from", folder + "/run");
    assertEquals(predict("control", NEW_ORDERS).out(), predict("again", NEW_ORDERS).out());
    shortForm("again", "text-buckets:64");
    assertEquals(40, RunOutcome.read(folder.resolve("again/text-fallback")).step());
    shortForm("again", "text:remark", "text-buckets:64", "--overwrite");
    try (TrainedModel model = TrainedModel.load(folder.resolve("again"))) {
      String refusal =
          assertThrows(UserException.class, () -> model.predict(NEW_ORDER)).getMessage();
      assertTrue(refusal.contains("no column \"remark\""), refusal);
    }
  }

  @Test
  void repeatedTextsAreDroppedTooAndEmptyOnesKeepWhatWasLearntOfThem() throws IOException {
    StringBuilder table = new StringBuilder("days,the remark,cost\n");
    for (int row = 0; row < 200; row++) {
      int size = row % 4;
      String remark = size == 0 ? "" : "order n" + row % 160 + " size" + size;
      table.append(row % 7 + "," + remark + "," + (row % 7 + 10.5 * size) + "\n");
    }
    Path file = Files.writeString(folder.resolve("costs.csv"), table);
    train("costs", file.toString(), "text-buckets:64", "--label", "cost", "--max-step", "20");
    Outcome absent = predict("costs", "days\n3\n");
    Outcome empty = predict("costs", "days,the remark\n3,\n");
    assertEquals(predict("costs/text-fallback", "days\n3\n").out(), absent.out());
    assertNotEquals(absent.out(), empty.out());
    assertTrue(empty.err().contains("leave its column out"), empty.err());
  }

  @Test
  void aNewRunEncodesTextByRevision2() {
    try (TrainedModel model = TrainedModel.load(folder.resolve("run"))) {
      assertArrayEquals(
          model.predict(Map.of("days", 2, "price", 35, "remark", "refund")).probabilities(),
          model.predict(Map.of("days", 2, "price", 35, "remark", "re\u00adfund")).probabilities());
    }
  }
}
