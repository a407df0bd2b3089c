package dev.garrison.runner.scenarios;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonObject;
import dev.garrison.core.cli.Arguments;
import dev.garrison.data.sources.SourceTables;
import dev.garrison.runner.cli.CommandLineOptions;
import dev.garrison.runner.cli.Request;
import dev.garrison.runner.outcome.RunOutcome;
import dev.garrison.runner.shortform.ShortForm;
import dev.garrison.testing.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks what the short form chooses for tables with sources or items. */
@Tag("gate")
class SourceChoicesTest {
  private static final String CLASSES = " --source source --model jvm-logistic --max-step 60";

  /** Neighbouring seeds give Random nearly equal first draws. */
  private static final long SEED_SPREAD = 0x9e3779b97f4a7c15L;

  @TempDir private Path folder;

  private Path write(String name, String header, int count, IntFunction<String> row)
      throws IOException {
    return Files.write(
        folder.resolve(name),
        Stream.concat(Stream.of(header), IntStream.range(0, count).mapToObj(row)).toList());
  }

  private String[] words(String options) {
    String folderless = options.contains("--checkpoint-dir") ? "" : " --checkpoint-dir -";
    return "%s %s --label y --no-progress%s"
        .formatted(folder.resolve("t.csv"), options, folderless)
        .split(" +");
  }

  /** Returns the expanded command and its reasons, without training. */
  private String choices(String options) {
    return choices(ShortForm.parse(words(options)).orElseThrow());
  }

  private static String choices(ShortForm form) {
    String command = String.join(" ", form.expand());
    return command + "\n" + form.choices() + form.defence().map(found -> found.notes());
  }

  private Outcome train(String options) {
    Outcome outcome = Runs.run(words(options));
    assertEquals(0, outcome.status(), outcome.err());
    return outcome;
  }

  private static void assertHas(String text, String part) {
    assertTrue(text.contains(part), () -> part + " in " + text);
  }

  private static void assertLacks(String text, String part) {
    assertFalse(text.contains(part), () -> part + " in " + text);
  }

  private static double number(String text, String before) {
    Matcher found = Pattern.compile(before + "(-?[0-9.]*[0-9])").matcher(text);
    assertTrue(found.find(), text);
    return Double.parseDouble(found.group(1));
  }

  private static String numbers(Random random, int count) {
    return random
        .doubles(count)
        .mapToObj(value -> String.format(Locale.ROOT, "%.3f", value))
        .collect(Collectors.joining(","));
  }

  /** Returns one of five ratings of an item. The inputs say nothing about it. */
  private static String rating(int row, String inputs) {
    double mean = new Random(SEED_SPREAD * (row / 5) + 1).nextGaussian();
    return String.format(Locale.ROOT, "%s,%.3f", inputs, mean + 0.01 * (row % 5));
  }

  private static String note(int row) {
    return new Random(SEED_SPREAD * (row / 5))
        .ints(8, 0, 2000)
        .mapToObj(word -> "w" + Integer.toString(word, 26))
        .collect(Collectors.joining(" "));
  }

  @Test
  void besideATestFileValidationHoldsOutWholeTextsAndTheDecayCountsThem() throws IOException {
    write("t.csv", "note,y", 600, row -> rating(row, note(row)));
    Path test = write("test.csv", "note,y", 20, row -> rating(5 * row, note(5000 + 5 * row)));
    String chosen = choices("test-file:%s text-buckets:256".formatted(test));
    assertHas(chosen, "split-by:note");
    assertTrue(number(chosen, "its r2 is ") < 0.1, chosen);
    // The strongest decay is 40 for each of 120 items, and would be 0.067 for the rows
    assertEquals(0.33, number(chosen, "weight-decay:"), 0.01, chosen);
  }

  @Test
  void equalNumbersWithDifferentRatingsAreAnItemToo() throws IOException {
    IntFunction<String> row = k -> rating(k, numbers(new Random(SEED_SPREAD * (k / 5)), 4));
    write("t.csv", "a,b,c,d,y", 300, row);
    Path test = write("test.csv", "a,b,c,d,y", 10, k -> row.apply(1000 + 5 * k));
    String chosen = choices("test-file:%s --model linear-regression".formatted(test));
    assertHas(chosen, "split:inputs");
    assertEquals(2 / 60.0, number(chosen, "weight-decay:"), 0.001, chosen);
    Outcome full =
        Runs.run(
            "--dataset csv,file:%s,label:y,split:random --nb-workers 1 --aggregator average --validation-share 0.2 --max-step 1 --checkpoint-dir -"
                .formatted(folder.resolve("t.csv"))
                .split(" "));
    assertHas(full.err(), "keep each item's rows together with split:inputs");
  }

  /** Seven raters answer for 80 items, and one answer in seven is wrong. */
  private void writeAnswers() throws IOException {
    write(
        "t.csv",
        "source,a,b,y",
        560,
        row -> {
          String inputs = numbers(new Random(SEED_SPREAD * (row / 7)), 2);
          boolean high = Double.parseDouble(inputs.split(",", -1)[0]) > 0.5;
          return "r%d,%s,%s".formatted(row % 7, inputs, high != (row % 7 == row / 7 % 7));
        });
  }

  @Test
  void itemsGetTheirMajorityLabelsAlsoOnResumingButNeverInAnEnsemble() throws IOException {
    writeAnswers();
    String options = CLASSES.replace("max-", "until-") + " --checkpoint-dir " + folder.resolve("r");
    Outcome first = train(options);
    assertHas(first.out(), "majority:1");
    assertEquals(
        number(first.out(), "changes \\d+ of ") / 7, number(first.out(), "which changes "));
    assertHas(choices(options), "majority:1");
    assertHas(choices(CLASSES + " --f 2"), "majority:2");
    assertLacks(choices(CLASSES + " --trainer ensemble"), "majority:");
    Outcome ensemble = Runs.run(words("majority:1" + CLASSES + " --trainer ensemble"));
    assertEquals(2, ensemble.status());
    assertHas(ensemble.err(), "voids the certificate; leave majority out");
    assertHas(train("majority:1 --f 2" + CLASSES).out(), "give majority:2");
  }

  @Test
  void anExportIsSplitByItsItemsAndItsTimesAreNamed() throws IOException {
    Random random = new Random(1);
    write(
        "t.csv",
        "item_id,source,a,b,seconds,y",
        600,
        row -> {
          String inputs = numbers(new Random(SEED_SPREAD * (row / 4)), 2);
          boolean high = Double.parseDouble(inputs.split(",", -1)[0]) > 0.5;
          return "%d,r%d,%s,%s,%s"
              .formatted(row / 4 * 37 % 151, row % 7, inputs, numbers(random, 1), high);
        });
    Outcome outcome = train(CLASSES + " --f 1");
    assertHas(outcome.out(), "split-by:item_id");
    assertHas(outcome.err(), "say drop:seconds");
  }

  @Test
  void rowsThatAreEqualByChanceKeepTheirLabelsAndTheirSplit() throws IOException {
    Random random = new Random(1);
    write(
        "t.csv",
        "source,a,b,y",
        500,
        row ->
            "r%d,a%d,b%d,%s"
                .formatted(row % 25, random.nextInt(7), random.nextInt(7), random.nextInt(5) > 0));
    String chosen = choices(CLASSES + " --f 1");
    assertLacks(chosen, "majority:");
    assertLacks(chosen, "split:");
  }

  @Test
  void stationsThatShareOnlyADayKeepTheirOwnLabels() throws IOException {
    Random random = new Random(1);
    write(
        "t.csv",
        "source,day,a,y",
        700,
        row -> {
          double a = random.nextDouble();
          return String.format(Locale.ROOT, "s%d,d%d,%.3f,%s", row % 7, row / 7, a, a > 0.7);
        });
    String chosen = choices("split-by:day --source source --f 1");
    assertHas(chosen, "each row's own label, since the rows of an item have different inputs");
    assertLacks(chosen.lines().findFirst().orElseThrow(), "majority:");
  }

  /** Some of nine sources sell a kind of their own, whose effect no other source can confirm. */
  private void writeOwnKinds(int special) throws IOException {
    Random random = new Random(1);
    write(
        "t.csv",
        "source,kind,a,y",
        1080,
        row -> {
          boolean own = row % 9 < special && random.nextBoolean();
          double a = random.nextGaussian();
          double effect = own ? (row % 9 % 2 == 0 ? 2 : -2) : 0;
          double y = 2 * a + effect + 0.3 * random.nextGaussian();
          return String.format(
              Locale.ROOT, "s%d,%s,%.3f,%.3f", row % 9, own ? "own" + row % 9 : "usual", a, y);
        });
  }

  @Test
  void pooledTrainingIsDeliveredWhereItIsClearlyBetterUnlessTheUserAsksForADefence()
      throws IOException {
    writeOwnKinds(9);
    Path run = folder.resolve("run");
    String options = "--source source --model linear-regression --max-step 100";
    Outcome pooled = train(options + " --checkpoint-dir " + run);
    assertHas(pooled.out(), "chosen: pooled training without the suspects, since it is clearly");
    assertHas(pooled.out(), "not known to tolerate any bad source, since it pools the rows of all");
    assertEquals(0, RunOutcome.read(run).sources().orElseThrow().tolerated());
    // The noise is 0.3
    assertTrue(pooled.result("rmse") < 0.4, pooled.out());
    Outcome resumed = train(options.replace("100", "10") + " --checkpoint-dir " + run);
    assertHas(resumed.out(), "--partition unsuspected");
    Outcome defended = Runs.run(words(options + " --f 2 --checkpoint-dir " + run));
    assertEquals(2, defended.status());
    assertHas(defended.err(), "the run there is pooled, and these options ask for a defence");
    for (String given : List.of(" --f 2", " --aggregator median", " --nb-workers 7")) {
      assertLacks(choices(options + given), "unsuspected");
    }
    Arguments ofRedTeam =
        Arguments.parse(CommandLineOptions.withLabel(), List.of("FILE"), words(options));
    assertLacks(choices(ShortForm.of(ofRedTeam, Set.of()).orElseThrow()), "unsuspected");
  }

  /** Returns the options of a command that repeats a run, without regard to their order. */
  private static JsonObject repeated(Path run, String options) {
    String[] words = "--from %s --checkpoint-dir - %s".formatted(run, options).split(" +");
    return ((Request.Run) Request.parse(words).action()).config().options().toJson();
  }

  /** The typed batch size is the one that pooling would have chosen too. */
  @ParameterizedTest
  @ValueSource(strings = {"", " --batch-size 256"})
  void anAttackARuleOrFBesideFromGetsTheDefendedRunThatPoolingReplaced(String typed)
      throws IOException {
    writeOwnKinds(9);
    Path pooled = folder.resolve("pooled");
    Path defended = folder.resolve("defended");
    String options = "--source source --model linear-regression --max-step 100" + typed;
    String chosen = train(options + " --checkpoint-dir " + pooled).out();
    int f = (int) number(chosen, "a new run with --f ");
    train(options + " --f " + f + " --checkpoint-dir " + defended);

    for (String given :
        List.of(
            "--nb-real-byz-workers 1 --attack reverse",
            "--nb-local-byz-workers 1 --local-attack reverse",
            "--aggregator median",
            "--pre-aggregators nnm",
            "--f 1")) {
      assertEquals(repeated(defended, given), repeated(pooled, given), given);
    }
    for (String given : List.of("--seed 2", "--aggregator median --partition unsuspected")) {
      assertEquals(1, repeated(pooled, given).get("nb-workers").getAsInt(), given);
    }
  }

  @Test
  void sourcesThatOnlyDifferInTheirUnitDoNotChooseTheDecay() throws IOException {
    // Outages keep the checks from confirming the unit of the last three inverters
    Random random = new Random(1);
    write(
        "t.csv",
        "source,sun,air,y",
        2500,
        row -> {
          boolean tenth = row % 25 >= 22;
          Random weather = new Random(SEED_SPREAD * (2 * (row / 25) + (tenth ? 1 : 0)));
          double sun = weather.nextDouble();
          double air = 20 + 6 * sun + (tenth ? 6 : 0) + weather.nextGaussian();
          double power = 1000 * sun * (1 + 0.05 * random.nextGaussian());
          double y = !tenth ? power : random.nextDouble() < sun / 2 ? 0 : power / 10;
          return String.format(Locale.ROOT, "s%d,%.4f,%.2f,%.1f", row % 25, sun, air, y);
        });
    Outcome all = train("--source source --f 3");
    assertLacks(all.out(), "faulty");
    String without = choices("exclude-sources:s22+s23+s24 --source source --f 3");
    // The candidates are about five times apart
    double expected = number(without, "weight-decay:");
    assertEquals(expected, number(all.out(), "weight-decay:"), expected / 2, all.out());
  }

  /** Twelve raters answer pages of ten items, and each page has a key. */
  private void writePages(String header, IntFunction<String> inputsOfItem) throws IOException {
    Random random = new Random(1);
    write(
        "t.csv",
        "assignment_id,source," + header + ",y",
        800,
        row -> {
          int page = row / 10;
          // Each item is on four pages, beside other items each time
          int item = (row % 200) * new int[] {1, 3, 7, 11}[row / 200] % 200;
          double mean = new Random(SEED_SPREAD * item + 1).nextGaussian();
          return String.format(
              Locale.ROOT,
              "%016x,r%d,%s,%.3f",
              SEED_SPREAD * (page + 1),
              page % 12,
              inputsOfItem.apply(item),
              mean + 0.1 * random.nextGaussian());
        });
  }

  @Test
  void textsStayTogetherBesideTheKeyOfAPageAlsoOnResuming() throws IOException {
    writePages("note", item -> note(5 * item));
    String options =
        "text-buckets:512 --source source --f 1 --until-step 100 --checkpoint-dir "
            + folder.resolve("r");
    Outcome outcome = train(options);
    assertHas(outcome.out(), ",split-by:note");
    // The texts say nothing about new items, but their 200 labels could be learnt by heart
    assertTrue(outcome.result("r2") < 0.1, outcome.out());
    assertHas(train(options.replace("100", "110")).out(), ",split-by:note");
  }

  @Test
  void equalInputsAndNamedItemsStayTogetherBesideTheKeyOfAPage() throws IOException {
    String options = "--source source --f 1 --model linear-regression";
    IntFunction<String> inputs = item -> numbers(new Random(SEED_SPREAD * item), 3);
    writePages("a,b,c", inputs);
    assertHas(choices(options), ",split:inputs");

    Random seconds = new Random(2);
    writePages(
        "task_id,a,b,c,seconds",
        item -> "t%x,%s,%s".formatted(SEED_SPREAD * item, inputs.apply(item), numbers(seconds, 1)));
    assertHas(choices(options), ",split-by:task_id");
  }

  @Test
  void aPatientsKeyStandsIfOnlyAFewRowsRepeatUnderOtherKeys() throws IOException {
    write(
        "t.csv",
        "patient_id,a,b,c,y",
        600,
        row -> {
          int copied = row % 30 == 0 ? (row + 7) % 600 : row;
          return "p%d,%s"
              .formatted(row / 5, rating(row, numbers(new Random(SEED_SPREAD * copied), 3)));
        });
    assertHas(choices("--model linear-regression"), "split-by:patient_id,split:inputs");
  }

  @Test
  void fSourcesCannotTurnTheDefenceOff() throws IOException {
    writeOwnKinds(2);
    assertHas(
        choices("--source source --model linear-regression --max-step 100"),
        "the defended model, since pooled training is not clearly better");
  }

  @Test
  void honestSourcesThatOnlyTheScreeningSuspectsGetWorkersOfTheirOwn() throws IOException {
    // Three of nine stations lie a hundred times as high, under the same formula
    Random random = new Random(1);
    write(
        "t.csv",
        "source,altitude,a,y",
        900,
        row -> {
          double altitude = (row % 9 < 3 ? 600 : 6) * (1 + 0.1 * random.nextGaussian());
          double a = random.nextGaussian();
          double y = 10 * a + 0.01 * altitude + random.nextGaussian();
          return String.format(Locale.ROOT, "s%d,%.2f,%.3f,%.3f", row % 9, altitude, a, y);
        });
    String options =
        "--source source --model linear-regression --f 2 --max-step 2 --checkpoint-dir "
            + folder.resolve("run");
    for (int run = 0; run < 2; run++) {
      String output = train(options).out();
      assertLacks(output, "checked:false");
      assertHas(output, "with whole sources in 9 workers");
    }
  }

  @Test
  void aTrialAndNotTheNumberOfClassesDecidesAboutBalancing() throws IOException {
    SourceTables.write(folder.resolve("t.csv"), 7, 6, List.of());
    String alike = choices(CLASSES + " --f 1");
    assertHas(alike, "the sources' classes are not balanced: on ");
    assertLacks(alike.lines().findFirst().orElseThrow(), "--class-weights");
    // Each source has mostly a class of its own, so its gradient is far from the others'
    Random random = new Random(1);
    write(
        "t.csv",
        "source,a,b,y",
        1400,
        row -> {
          int y = random.nextInt(10) > 1 ? row % 7 : random.nextInt(7);
          double a = Math.cos(0.9 * y) + 0.2 * random.nextGaussian();
          double b = Math.sin(0.9 * y) + 0.2 * random.nextGaussian();
          return String.format(Locale.ROOT, "s%d,%.3f,%.3f,c%d", row % 7, a, b, y);
        });
    assertHas(choices(CLASSES + " --f 2"), "--class-weights soft");
  }
}
