package dev.garrison.tools.predict;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import com.google.common.primitives.Ints;
import dev.garrison.core.files.FileDigests;
import dev.garrison.experiments.schema.Label;
import dev.garrison.experiments.schema.Schema;
import dev.garrison.results.votes.EnsembleFile;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.training.TrainedModel;
import dev.garrison.runner.training.Training;
import dev.garrison.testing.Printed;
import dev.garrison.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Lets exports with other spellings, orders and rare classes vote. Each starts a JVM. */
@Tag("process")
@Tag("gate")
class HandedOverExportsTest {
  private static final int MODELS = 6;
  private static final int ROWS = 600;

  @TempDir private Path folder;

  static IntStream seeds() {
    return IntStream.rangeClosed(1, Tier.choose(1, 4));
  }

  /** Trains on noise, so that the models disagree in every way. Returns the table. */
  private Path train(Random random) throws IOException {
    List<String> lines = new ArrayList<>(List.of("a,b,c,d,y"));
    for (int row = 0; row < ROWS; row++) {
      lines.add(Ints.join(",", random.ints(4, 0, 100).toArray()) + ",k" + row % 3);
    }
    Path table = Files.write(folder.resolve("table.csv"), lines);
    Training.run(
        RunConfig.builder()
            .experiment("csv,label:y,file:" + table)
            .workers(MODELS)
            .option("trainer", "ensemble")
            .option("nb-decl-byz-workers", "1")
            .steps(1)
            .learningRate("fixed,initial-rate:0.2")
            .runDir(folder.resolve("run"))
            .quiet()
            .option("export-dir", folder.resolve("export").toString())
            .build());
    return table;
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void eachCertifiedAnswerIsThatOfTheHonestMembersAlone(int seed) throws IOException {
    Random random = new Random(seed);
    Path input = train(random);
    int[][] answers = new int[ROWS][MODELS];
    List<String> args = new ArrayList<>();
    for (int k = 0; k < MODELS; k++) {
      int member = k;
      // One or two members have a rare class, which sorts before or after all others.
      List<Integer> classes = Arrays.asList(1, 2, member <= seed % 2 ? 4 * (seed / 3) : 3);
      Collections.shuffle(classes, random);
      Path export = EnsembleFile.exportOf(folder.resolve("export"), member);
      try (TrainedModel model = TrainedModel.load(export)) {
        Iterator<int[]> rows = Arrays.asList(answers).iterator();
        model.votes(input, "", vote -> rows.next()[member] = classes.get((int) vote));
        ImmutableList<String> names =
            classes.stream()
                .map(number -> number + (member < 4 ? "" : ".0"))
                .collect(ImmutableList.toImmutableList());
        Files.writeString(
            export.resolve(Schema.FILE_NAME),
            new Schema(model.schema().inputs(), new Label.Classes("y", names)).toJson());
        Files.delete(export.resolve(FileDigests.FILE));
      }
      // All members give their folders the same name.
      Path parent = Files.createDirectory(folder.resolve("member" + member));
      args.add(Files.move(export, parent.resolve("model")).toString());
    }
    Collections.shuffle(args, random);
    args.addAll(List.of("--f", "1", "--input", input.toString()));
    List<String> lines;
    try (Printed printed = new Printed()) {
      assertEquals(0, Predict.run(args.toArray(String[]::new)), printed::err);
      lines = printed.out().lines().skip(1).toList();
    }
    int certified = 0;
    for (int row = 0; row < ROWS; row++) {
      String line = lines.get(row);
      if (line.endsWith("true")) {
        certified++;
        assertElectedWithoutAnyMember(
            Double.parseDouble(line.substring(0, line.indexOf(','))), answers[row]);
      }
    }
    assertTrue(certified > ROWS / 5, "certified answers: " + certified);
  }

  private static void assertElectedWithoutAnyMember(double answer, int[] votes) {
    for (int liarsVote : votes) {
      int[] counts = new int[5];
      Arrays.stream(votes).forEach(vote -> counts[vote]++);
      counts[liarsVote]--;
      assertEquals(Ints.indexOf(counts, Ints.max(counts)), answer, Arrays.toString(votes));
    }
  }
}
