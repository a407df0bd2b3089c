package dev.garrison.tools.predict;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.hash.Hashing;
import dev.garrison.core.files.Durable;
import dev.garrison.runner.Main;
import dev.garrison.runner.trainers.StopSignal;
import dev.garrison.testing.Outcome;
import dev.garrison.tools.evaluate.Evaluating;
import dev.garrison.tools.export.Exporting;
import dev.garrison.tools.plot.Plotting;
import java.awt.image.BufferedImage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Damages each file of a run and of its export. A verb gives the intact result, or refuses. */
class DamagedFilesTest {
  private static final String SETTINGS = " --nb-workers 3 --lr 0.1";

  /** Digits of values in JSON and in logs, which stay valid when their last bit flips. */
  private static final Pattern DIGIT = Pattern.compile("(?<=[.:\"] ?)\\d");

  @TempDir private Path folder;

  private enum Verb {
    PREDICT,
    EXPORT,
    INIT_FROM,
    EVALUATE,
    FROM,
    RESUME,
    PLOT
  }

  enum Kind {
    TABLE("--dataset csv,file:%s,label:y,drop:note --model jvm-logistic --aggregator median"),
    KEPT_BEST(
        "--dataset csv,file:%s,label:y,drop:note --model mlp,hidden:4 --aggregator median --validation-share 0.2 --keep-best"),
    PLAIN("--dataset digits --model logistic --aggregator median"),
    ENSEMBLE("--dataset csv,file:%s,label:y,drop:note --model logistic --trainer ensemble --f 1"),
    WITH_TEXT("%s --label y text-buckets:64 --model jvm-logistic");

    private final String options;

    Kind(String options) {
      this.options = options;
    }
  }

  private record Answer(Outcome outcome, String result) {}

  @Test
  @Tag("gate")
  void aTablesModelIsIntactOrRefused() throws IOException {
    train(Kind.TABLE);
    List<String> faults = faults(Kind.TABLE, "run", 1, Verb.PREDICT, Verb.EVALUATE);
    faults.addAll(faults(Kind.TABLE, "export", 1, Verb.PREDICT, Verb.EXPORT, Verb.INIT_FROM));
    assertEquals("", String.join("\n", faults));
  }

  @ParameterizedTest
  @EnumSource
  @Tag("long")
  void everyVerbGivesTheIntactResultOrRefuses(Kind kind) throws IOException {
    train(kind);
    List<String> faults = new ArrayList<>();
    switch (kind) {
      case TABLE, PLAIN -> faults.addAll(faults(kind, "run", 2, Verb.values()));
      default -> faults.addAll(faults(kind, "run", 3, Verb.PREDICT, Verb.EXPORT));
    }
    switch (kind) {
      // A damaged member of an exported ensemble is a missing vote
      case ENSEMBLE -> {}
      case WITH_TEXT -> faults.addAll(faults(kind, "export", 3, Verb.PREDICT, Verb.EXPORT));
      default ->
          faults.addAll(faults(kind, "export", 3, Verb.PREDICT, Verb.EXPORT, Verb.INIT_FROM));
    }
    assertEquals("", String.join("\n", faults));
  }

  private void train(Kind kind) throws IOException {
    List<String> rows = new ArrayList<>(List.of("x,town,note,y"));
    Random random = new Random(1);
    for (int i = 0; i < 150; i++) {
      boolean high = random.nextInt(23) < i % 23;

      rows.add(
          "%d.5,%s,%s,%s"
              .formatted(
                  i % 23,
                  i % 3 == 0 ? "a" : "b",
                  "a%d %s b%d".formatted(i % 13, high ? "thanks" : "refund", i / 13),
                  high));
    }
    Files.write(folder.resolve("table.csv"), rows);
    Files.write(folder.resolve("new.csv"), List.of("x,town,note", "3,a,thanks", "15,b,"));
    BufferedImage image = new BufferedImage(8, 8, BufferedImage.TYPE_BYTE_GRAY);
    image.setRGB(3, 4, 0xffffff);
    ImageIO.write(image, "png", folder.resolve("new.png").toFile());
    Outcome trained =
        run(
            options(kind)
                + " --max-step 4 --checkpoint-dir %s --export-dir %s"
                    .formatted(folder.resolve("run"), folder.resolve("export")));
    assertEquals(0, trained.status(), trained.err());
    if (kind == Kind.WITH_TEXT) {
      assertTrue(Files.exists(folder.resolve("export/text-fallback/fallback.json")));
    }
  }

  private String options(Kind kind) {
    return kind.options.formatted(folder.resolve("table.csv")) + SETTINGS;
  }

  private static Outcome run(String line) {
    return Outcome.of(() -> Main.run(new StopSignal(), line.split(" ", -1)));
  }

  private List<String> faults(Kind kind, String name, int flips, Verb... verbs) throws IOException {
    Path dir = folder.resolve(name);
    Map<Path, byte[]> intact = contents(dir);
    Map<Verb, String> expected = new EnumMap<>(Verb.class);
    for (Verb verb : verbs) {
      Answer answer = answer(kind, verb, dir);
      assertEquals(0, answer.outcome.status(), verb + ": " + answer.outcome.err());
      expected.put(verb, answer.result);
    }
    List<String> faults = new ArrayList<>();
    for (Path file : intact.keySet()) {
      if (file.toString().matches(".*/(plots/.*|events\\..*|report\\.html|\\.lock)")) {
        // These are drawn anew, and never read
        continue;
      }
      for (Map.Entry<String, byte[]> damage : damages(intact.get(file), flips).entrySet()) {
        for (Verb verb : verbs) {
          if (damage.getValue() == null) {
            Files.deleteIfExists(file);
          } else {
            Files.write(file, damage.getValue());
          }
          Answer answer = answer(kind, verb, dir);
          if (!isIntactOrRefused(verb, answer, expected.get(verb))) {
            faults.add(
                "%s, %s, %s: status %d, %s"
                    .formatted(
                        folder.relativize(file),
                        damage.getKey(),
                        verb,
                        answer.outcome.status(),
                        answer.outcome.err().lines().limit(3).toList()));
          }
          if (verb == Verb.RESUME) {
            restore(dir, intact);
          }
        }
      }
      Files.write(file, intact.get(file));
    }
    return faults;
  }

  private static boolean isIntactOrRefused(Verb verb, Answer answer, String expected) {
    if (answer.outcome.status() == 0) {
      // Each of its lines names its step, and earlier checkpoints may be deleted
      return verb == Verb.EVALUATE
          ? !answer.result.isEmpty() && expected.endsWith(answer.result)
          : expected.equals(answer.result);
    }
    List<String> lines =
        answer.outcome.err().lines().filter(line -> !line.matches("(info|warn): .*")).toList();
    return answer.outcome.status() == 2
        && lines.size() == 1
        && lines.getFirst().startsWith("error: ");
  }

  /** Returns a file's damaged contents by a description; null stands for a deleted file. */
  private static Map<String, byte[]> damages(byte[] intact, int flips) {
    Map<String, byte[]> damages = new LinkedHashMap<>();
    damages.put("deleted", null);
    damages.put("cut", Arrays.copyOf(intact, intact.length / 2));
    if (flips > 1) {
      damages.put("empty", new byte[0]);
    }
    Matcher digits = DIGIT.matcher(new String(intact, ISO_8859_1));
    List<Integer> ofDigits = digits.results().map(MatchResult::start).toList();
    for (int i = 1; i <= flips; i++) {
      List<Integer> places = new ArrayList<>(List.of(intact.length * i / (flips + 1)));
      if (!ofDigits.isEmpty()) {
        places.add(ofDigits.get(ofDigits.size() * i / (flips + 1)));
      }
      for (int place : places) {
        byte[] flipped = intact.clone();
        flipped[place] ^= 1;
        damages.put("flipped at " + place, flipped);
      }
    }
    return damages;
  }

  private Answer answer(Kind kind, Verb verb, Path dir) throws IOException {
    Path out = folder.resolve("out");
    Durable.discard(out);
    Outcome outcome =
        switch (verb) {
          case PREDICT ->
              Outcome.of(() -> Predict.run(dir.toString(), "--input", input(kind).toString()));
          case EXPORT -> Outcome.of(() -> Exporting.run(dir.toString(), out.toString()));
          case INIT_FROM ->
              run(options(kind) + " --max-step 1 --checkpoint-dir - --init-from " + dir);
          case EVALUATE -> Outcome.of(() -> Evaluating.run(dir.toString()));
          case FROM -> run("--checkpoint-dir - --from " + dir);
          case RESUME -> run(dir + " --until-step 4");
          case PLOT -> Outcome.of(() -> Plotting.run(dir.toString(), "--out", out + "/figure.svg"));
        };
    String result =
        switch (verb) {
          case PREDICT, EVALUATE -> outcome.out();
          case INIT_FROM, FROM, RESUME -> outcome.lastLine().replaceAll("steps-per-s=\\S+ ?", "");
          case EXPORT, PLOT -> digest(out);
        };
    return new Answer(outcome, result);
  }

  private Path input(Kind kind) {
    return folder.resolve(kind == Kind.PLAIN ? "new.png" : "new.csv");
  }

  private static String digest(Path dir) throws IOException {
    StringBuilder text = new StringBuilder();
    if (Files.exists(dir)) {
      contents(dir)
          .forEach((file, bytes) -> text.append(file).append(Hashing.sha256().hashBytes(bytes)));
    }
    return text.toString();
  }

  private static Map<Path, byte[]> contents(Path dir) throws IOException {
    Map<Path, byte[]> contents = new LinkedHashMap<>();
    try (Stream<Path> files = Files.walk(dir)) {
      for (Path file : files.filter(Files::isRegularFile).sorted().toList()) {
        contents.put(file, Files.readAllBytes(file));
      }
    }
    return contents;
  }

  private static void restore(Path dir, Map<Path, byte[]> contents) throws IOException {
    Durable.discard(dir);
    for (Map.Entry<Path, byte[]> file : contents.entrySet()) {
      Files.createDirectories(file.getKey().getParent());
      Files.write(file.getKey(), file.getValue());
    }
  }
}
