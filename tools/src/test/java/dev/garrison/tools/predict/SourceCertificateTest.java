package dev.garrison.tools.predict;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.core.Seed;
import dev.garrison.data.sources.SourcePacking;
import dev.garrison.results.votes.EnsembleFile;
import dev.garrison.runner.Main;
import dev.garrison.runner.trainers.StopSignal;
import dev.garrison.runner.weights.StoredModel;
import dev.garrison.testing.Outcome;
import dev.garrison.testing.Printed;
import dev.garrison.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A certificate by source holds whatever one source writes, or the run names its condition. */
@Tag("gate")
class SourceCertificateTest {
  private static final List<String> SOURCES = List.of("Ash", "Birch", "Cedar", "Elm", "Yew");
  private static final int WORKERS = 3;
  private static final String CONDITION = "no bad source has influenced";
  private static final String SCHEMA =
      """
      {"format": 2, "inputs": "table", "decimal": "point", "date-order": "day-first",
       "columns": [{"name": "ph", "kind": "number", "mean": 7.3, "deviation": 0.1},
                   {"name": "bill", "kind": "number", "mean": 400, "deviation": 90, "unit": "$"},
                   {"name": "seen", "kind": "date", "mean": 18400, "deviation": 99},
                   {"name": "ward", "kind": "category", "categories": ["east", "west"]}],
       "label": {"name": "ill", "kind": "class", "classes": ["no", "yes"]}, "missing": "mean"}
      """;

  /** For each column, cells that a reader could accept. Digits replace the number signs. */
  private static final List<List<String>> HOSTILE =
      List.of(
          List.of("7,#", "7,###", "1.###,#", "#e2#", "-999", "NA"),
          List.of("$#,#", "$1,###", "1 ###,##", "(##)", "0", ""),
          List.of("03/2#/2019", "2#/03/19", "04/05/20##", "9999-12-31", "1 Jan 19##", "?"),
          List.of("w####", "EAST", "#", "west", "a few words #", "ward"),
          List.of("yes", "no", "YES", "no."));

  private static final List<String> ARBITRARY =
      List.of("pending", "maybe", "€#", "#%", "1e999", "0#/0#/2020", "#,#", "a\nb", "ill", "");

  @TempDir private Path folder;
  private int exports;

  private interface Program {
    int run(String... words) throws InterruptedException;
  }

  @BeforeEach
  void writeSchema() throws IOException {
    Files.writeString(folder.resolve("schema.json"), SCHEMA);
  }

  /** Returns a source's honest rows. Those of Elm leave the order of day and month open. */
  private static List<String> honest(String source) {
    Random random = new Random(source.hashCode());
    List<String> rows = new ArrayList<>();
    for (int row = 0; row < 30; row++) {
      boolean ill = row % 2 == 0;
      int day = 1 + random.nextInt(source.equals("Elm") ? 12 : 28);
      rows.add(
          "%s,7.%d,$%d,%d/%d/2020,%s,%s"
              .formatted(
                  source,
                  (ill ? 200 : 400) + random.nextInt(99),
                  300 + random.nextInt(200),
                  day,
                  1 + random.nextInt(12),
                  random.nextBoolean() ? "east" : "west",
                  ill ? "yes" : "no"));
    }
    return rows;
  }

  private static List<String> hostile(String source, Random random) {
    List<Supplier<String>> columns = new ArrayList<>();
    for (List<String> readable : HOSTILE) {
      List<String> pool = random.nextInt(15) == 0 ? ARBITRARY : readable;
      List<String> forms = List.of(pick(pool, random), pick(pool, random));
      columns.add(() -> withDigits(pick(forms, random), random));
    }
    Supplier<String> row =
        () ->
            columns.stream()
                .map(Supplier::get)
                .collect(Collectors.joining("\",\"", source + ",\"", "\""));
    return Stream.generate(row).limit(pick(List.of(2, 30, 1100), random)).toList();
  }

  private static String withDigits(String form, Random random) {
    return form.chars()
        .mapToObj(sign -> Character.toString(sign == '#' ? '0' + random.nextInt(10) : sign))
        .collect(Collectors.joining());
  }

  private static <T> T pick(List<T> values, Random random) {
    return values.get(random.nextInt(values.size()));
  }

  private void write(String replaced, List<String> rows) throws IOException {
    List<String> lines = new ArrayList<>(List.of("clinic,ph,bill,seen,ward,ill"));
    SOURCES.forEach(source -> lines.addAll(source.equals(replaced) ? rows : honest(source)));
    Files.write(folder.resolve("t.csv"), lines);
  }

  private Outcome run(Program program, String line) {
    try (Printed printed = new Printed()) {
      int status =
          program.run(
              Stream.of(line.split(" +"))
                  .map(word -> word.replace("@", folder + "/"))
                  .toArray(String[]::new));
      return new Outcome(status, printed.out(), printed.err());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }

  private Outcome train(boolean underSchema, String runDir) {
    return run(
        words -> Main.run(new StopSignal(), words),
        "@t.csv %s --label ill --source clinic --trainer ensemble --nb-workers %d --f 1 --max-step 2 --no-progress --checkpoint-dir %s --export-dir @export%d"
            .formatted(underSchema ? "schema:@schema.json" : "", WORKERS, runDir, ++exports));
  }

  private Path latestExport() {
    return folder.resolve("export" + exports);
  }

  /** Returns the weights and the schema of each worker that lacks a source. */
  private static List<String> workersWithout(String source, Path export) throws IOException {
    int spoilt = SourcePacking.byName(SOURCES, WORKERS)[SOURCES.indexOf(source)];
    List<String> models = new ArrayList<>();
    for (int worker = 0; worker < WORKERS; worker++) {
      Path dir = EnsembleFile.exportOf(export, worker);
      if (worker != spoilt) {
        models.add(StoredModel.read(dir, 1).hash() + Files.readString(dir.resolve("schema.json")));
      }
    }
    return models;
  }

  @Test
  void whateverOneSourceWritesTheOthersKeepTheirModelsUnlessTheRunRefusesOrNamesItsCondition()
      throws IOException {
    write("", List.of());
    assertEquals(0, train(true, "-").status());
    Path clean = latestExport();
    int seeds = Tier.choose(12, 120);
    int compared = 0;
    for (int seed = 0; seed < seeds; seed++) {
      Random random = new Random(new Seed(seed).random().nextLong());
      String source = pick(SOURCES, random);
      write(source, hostile(source, random));
      boolean underSchema = seed % 4 != 3;
      Outcome outcome = train(underSchema, "-");
      String context = "seed " + seed + ": " + outcome;
      if (outcome.status() != 0) {
        assertEquals(2, outcome.status(), context);
      } else if (!outcome.out().contains(CONDITION)) {
        assertTrue(underSchema, context);
        assertEquals(
            workersWithout(source, clean), workersWithout(source, latestExport()), context);
        compared++;
      }
    }
    assertTrue(3 * compared >= seeds, "refusals and conditions left only " + compared);
  }

  @Test
  void underASchemaOneDecimalCommaChangesNoOtherWorkerAndLeavesNoCondition() throws IOException {
    List<String> rows = honest("Yew");
    write("Yew", rows);
    train(true, "-");
    Path clean = latestExport();
    rows.add("Yew,\"7,4\",$300,20/1/2020,east,no");
    write("Yew", rows);
    Outcome outcome = train(true, "-");
    assertEquals(workersWithout("Yew", clean), workersWithout("Yew", latestExport()));
    assertFalse(outcome.out().contains(CONDITION), outcome.out());
  }

  @Test
  void theConditionStaysWhenAStrangersModelJoinsTheVote() throws IOException {
    write("", List.of());
    train(false, "-");
    Path stranger = Files.createDirectory(folder.resolve("stranger"));
    Files.writeString(stranger.resolve(EnsembleFile.NAME), "damaged");
    List<Path> models =
        List.of(
            stranger.resolve("model"),
            EnsembleFile.exportOf(latestExport(), 0),
            EnsembleFile.exportOf(latestExport(), 1));
    VoteRequest vote =
        new VoteRequest(
            models,
            Optional.empty(),
            1,
            List.of(),
            false,
            false,
            "",
            List.of(),
            false,
            Optional.empty(),
            1024);
    assertTrue(vote.condition().orElseThrow().startsWith(CONDITION));
  }

  @Test
  void withoutASchemaEveryClaimNamesItsCondition() throws IOException {
    write("", List.of());
    Outcome training = train(false, "@run");
    assertTrue(training.out().contains("workers, but only if " + CONDITION), training.out());
    assertTrue(Files.readString(folder.resolve("run/outcome.json")).contains(CONDITION));
    String report = Files.readString(folder.resolve("run/report.html"));
    assertTrue(report.contains("The following bounds hold only if " + CONDITION));
    assertFalse(report.contains("whichever f workers lie."));
    Outcome vote = run(Predict::run, "@run --input @t.csv");
    assertTrue(vote.err().contains("f = 1, but only if in training " + CONDITION), vote.err());
    assertTrue(Files.readString(latestExport().resolve(EnsembleFile.NAME)).contains(CONDITION));
  }
}
