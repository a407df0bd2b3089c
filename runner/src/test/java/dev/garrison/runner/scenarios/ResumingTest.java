package dev.garrison.runner.scenarios;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import dev.garrison.runner.state.CheckpointStore;
import dev.garrison.testing.Outcome;
import java.awt.image.BufferedImage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The same folder given again: when a run goes on there, when it is refused, what is kept. */
@Tag("gate")
class ResumingTest {
  @TempDir private Path folder;

  private Outcome run(String text) {
    List<String> words = new ArrayList<>(Arrays.asList(text.split(" ")));
    words.addAll(List.of("--no-progress", "--checkpoint-dir", dir().toString()));
    return Runs.run(words);
  }

  private Path dir() {
    return folder.resolve("run");
  }

  /** Every file with its content. */
  private Map<String, String> content() throws IOException {
    Map<String, String> all = new TreeMap<>();
    try (Stream<Path> files = Files.walk(dir())) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        all.put(dir().relativize(file).toString(), Arrays.toString(Files.readAllBytes(file)));
      }
    }
    return all;
  }

  private JsonObject description() throws IOException {
    return JsonParser.parseString(Files.readString(dir().resolve("run.json"))).getAsJsonObject();
  }

  private static final String RUN = "--experiment logreg --nb-workers 5 --summary-dir - ";

  @Test
  void itsDescriptionSaysWhenARunIsOver() throws IOException {
    String run = RUN + "--lr 0.001 --aggregator average --max-step ";
    assertEquals(0, run(run + 3).status());
    JsonObject first = description();
    assertEquals(3, first.get("last-step").getAsLong());
    assertTrue(first.has("ended"));

    assertEquals(0, run(run + 4).status());
    JsonObject second = description();
    assertEquals(7, second.get("last-step").getAsLong());
    JsonObject before = second.getAsJsonArray("history").get(0).getAsJsonObject();
    assertEquals(3, before.get("last-step").getAsLong());
    assertFalse(before.has("ended"));
  }

  @Test
  void checkpointsAskedForByStepsAloneAreOfTheseSteps() throws IOException {
    // Faster than they are written
    Outcome outcome =
        run(
            RUN
                + "--lr 0.001 --aggregator average --max-step 20 --checkpoint-delta 1 --checkpoint-period -1"
                + " --checkpoint-keep 30");
    assertEquals(0, outcome.status(), outcome.err());
    assertEquals(21, new CheckpointStore(dir(), 1, 1).steps().size());
  }

  @Test
  void aPluginThatHasChangedSinceIsSaidSo() throws IOException {
    Path classes = OwnAttack.compile(folder);
    String run =
        RUN
            + "--lr 0.001 --aggregator median --nb-decl-byz-workers 1 --nb-real-byz-workers 1 --attack own"
            + " --max-step 2 --plugins "
            + classes;
    assertEquals(0, run(run).status());
    assertTrue(description().getAsJsonObject("plugins").has("attack own"));
    Outcome same = run(run);
    assertEquals(0, same.status(), same.err());
    assertFalse(same.err().contains("changed"), same.err());

    Files.createFile(classes.resolve("more"));
    Outcome other = run(run);

    assertEquals(0, other.status(), other.err());
    assertTrue(
        other.err().contains("--plugins: changed since the steps before: attack own"), other.err());
  }

  @Test
  void theSameNumberInAnotherSpellingIsNoChange() throws IOException {
    String same = RUN + "--aggregator average --max-step 2 --pre-aggregators clipping,threshold:";
    assertEquals(0, run(same + "2 --learning-rate-args initial-rate:0.1").status());

    Outcome resumed = run(same + "2.0 --learning-rate-args initial-rate:1e-1");

    assertEquals(0, resumed.status(), resumed.err());
    assertEquals(4, resumed.result("step"));
    assertEquals(0, description().getAsJsonArray("changes").size());
    // A real change is then the only one that is named
    Outcome refused = run(same + "2 --learning-rate-args initial-rate:0.1 --seed 3");
    assertEquals(
        List.of("  --seed: 0 in the checkpoint of step 4, 3 now"),
        refused.err().lines().filter(line -> line.startsWith("  --")).toList());
  }

  @Test
  void anotherRunIsRefusedWithAllThatDiffersAndGoesOnWhenThatIsAskedFor() throws IOException {
    String first = RUN + "--aggregator average --learning-rate-args initial-rate:0.1 --max-step 4";
    String second =
        RUN + "--aggregator median --learning-rate-args initial-rate:0.2 --seed 3 --max-step 2";
    assertEquals(0, run(first).status());
    Map<String, String> before = content();

    Outcome refused = run(second);

    assertEquals(2, refused.status(), refused.err());
    String then = " in the checkpoint of step 4, ";
    assertEquals(
        List.of(
            "error: --checkpoint-dir " + dir() + ": the run there is another one:",
            "  --aggregator: average" + then + "median now",
            "  --learning-rate-args: initial-rate:0.1" + then + "initial-rate:0.2 now",
            "  --seed: 0" + then + "3 now",
            "give what it was made with, name another folder, or resume anyway with"
                + " --resume-with-changes"),
        refused.err().lines().toList());
    assertEquals(before, content());

    Outcome changed = run(second + " --resume-with-changes");

    assertEquals(0, changed.status(), changed.err());
    assertEquals(6, changed.result("step"));
    JsonObject run = description();
    assertEquals(4, run.get("first-step").getAsLong());
    assertEquals(1, run.getAsJsonArray("history").size());
    JsonObject part = run.getAsJsonArray("history").get(0).getAsJsonObject();
    assertEquals(0, part.get("first-step").getAsLong());
    assertEquals(4, part.get("last-step").getAsLong());
    assertEquals("average", rule(part));
    assertEquals("median", rule(run));
    JsonObject change = run.getAsJsonArray("changes").get(0).getAsJsonObject();
    assertEquals(4, change.get("step").getAsLong());
    assertEquals(
        "--aggregator: average before, median after",
        change.getAsJsonArray("what").get(0).getAsString());

    // The run is now what it was changed to, and may go on as that
    assertEquals(0, run(second).status());
    assertEquals(2, description().getAsJsonArray("history").size());
    assertEquals(1, description().getAsJsonArray("changes").size());
  }

  private static String rule(JsonObject part) {
    return part.getAsJsonObject("identity").getAsJsonObject("aggregator").get("name").getAsString();
  }

  @Test
  void dataThatChangedAreAnotherRun() throws IOException {
    Path images = folder.resolve("images");
    for (String name : List.of("train/apple", "train/plum", "val/apple", "val/plum")) {
      Files.createDirectories(images.resolve(name));
      for (int i = 0; i < 3; i++) {
        BufferedImage image = new BufferedImage(20 + i, 20, BufferedImage.TYPE_INT_RGB);
        image.setRGB(i, i, name.endsWith("plum") ? 0xff00ff : 0x00ff00);
        ImageIO.write(image, "png", images.resolve(name).resolve(i + ".png").toFile());
      }
    }
    String text =
        "--experiment imagenet,model:logistic,image-size:16,batch-size:2,data-dir:%s"
            + " --lr 0.001 --aggregator average --nb-workers 2 --summary-dir - --max-step 1";
    assertEquals(0, run(text.formatted(images)).status());

    // The same data elsewhere are the same data
    Path moved = Files.move(images, folder.resolve("moved"));
    assertEquals(0, run(text.formatted(moved)).status());

    Files.move(moved.resolve("train/apple"), moved.resolve("train/zapple"));
    Files.move(moved.resolve("val/apple"), moved.resolve("val/zapple"));
    Outcome refused = run(text.formatted(moved));

    assertEquals(2, refused.status(), refused.err());
    assertTrue(refused.err().contains("  the data: "), refused.err());
    assertTrue(refused.err().contains("apple"), refused.err());
    // The two outputs would swap their meanings
    assertEquals(2, run(text.formatted(moved) + " --resume-with-changes").status());

    Files.move(moved.resolve("train/zapple"), moved.resolve("train/apples"));
    Files.move(moved.resolve("val/zapple"), moved.resolve("val/apples"));
    assertEquals(0, run(text.formatted(moved) + " --resume-with-changes").status());
  }

  @Test
  void whatHasAnotherMemoryThanBeforeBeginsAnew() {
    String text = RUN + "--lr 0.001 --aggregator average --max-step 2 --optimizer ";
    assertEquals(0, run(text + "sgd").status());

    Outcome changed =
        run(text + "adam --worker-momentum 0.9 --nb-decl-byz-workers 1 --resume-with-changes");

    assertEquals(4, changed.result("step"), changed.err());
    assertTrue(changed.err().contains("optimizer: begins anew"), changed.err());
    assertTrue(changed.err().contains("workers: begins anew"), changed.err());
  }

  @Test
  void theSameCommandGivenAgainEndsAtOnceWhenAllStepsAreDone() throws IOException {
    Path export = folder.resolve("model");
    String text = RUN + "--lr 0.001 --aggregator average --export-dir " + export + " --until-step ";
    Outcome half = run(text + 3);
    assertEquals(3, half.result("step"), half.err());
    MoreFiles.deleteRecursively(export, RecursiveDeleteOption.ALLOW_INSECURE);
    Outcome whole = run(text + 7);
    assertEquals(7, whole.result("step"), whole.err());
    Map<String, String> files = content();

    Outcome again = run(text + 7);

    assertEquals(0, again.status(), again.err());
    assertEquals(7, again.result("step"));
    assertEquals(whole.result("top1-X-acc"), again.result("top1-X-acc"));
    assertEquals(files, content());

    // Without the file of evaluations it is evaluated again
    Files.delete(dir().resolve("eval"));
    assertEquals(whole.result("top1-X-acc"), run(text + 7).result("top1-X-acc"));

    Outcome more = run(text + 8);
    assertEquals(2, more.status(), "the model there is that of step 7");
    assertTrue(more.err().contains("--export-dir " + export + ": already exists"), more.err());
  }

  @Test
  void resultsWithoutACheckpointAreNeverWrittenOverUnlessAskedFor() throws IOException {
    String text = RUN + "--lr 0.001 --aggregator average --max-step 4";
    String off = text + " --checkpoint-period -1 --checkpoint-delta -1";
    assertEquals(0, run(off).status());
    Files.writeString(dir().resolve("notes.txt"), "mine");
    Map<String, String> files = content();

    for (String words : List.of(off, text)) {
      Outcome refused = run(words);
      assertEquals(2, refused.status(), refused.err());
      assertTrue(
          refused
              .err()
              .startsWith("error: --checkpoint-dir " + dir() + ": has the results of a run, and "),
          refused.err());
      assertEquals(files, content());
    }

    Outcome anew = run(text + " --overwrite");
    assertEquals(4, anew.result("step"), anew.err());
    assertEquals(5, Files.readAllLines(dir().resolve("metrics.csv")).size());
    assertEquals("mine", Files.readString(dir().resolve("notes.txt")));
    // Also where there is a checkpoint to go on from
    assertEquals(4, run(text + " --overwrite").result("step"));
    assertEquals(2, run(off).status(), "would go on from the checkpoint and leave none");
    assertEquals(8, run(text).result("step"));
  }
}
