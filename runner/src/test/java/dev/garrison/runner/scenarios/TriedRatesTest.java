package dev.garrison.runner.scenarios;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.primitives.Doubles;
import com.google.common.primitives.Floats;
import dev.garrison.core.Batch;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.Seed;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.Experiment;
import dev.garrison.runner.training.Kinds;
import dev.garrison.testing.Outcome;
import dev.garrison.testing.QuickCases;
import dev.garrison.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A rate that passes its trial holds in the run, also under attack. */
@Tag("gate")
class TriedRatesTest {
  private static final String NET = " --model mlp,hidden:16";
  private static final String ROUNDS = " --local-steps 5 --max-step 40";
  private static final int SIDE = 28;

  @TempDir private static Path folder;
  private static Dataset digits;
  private static String fromTrained;

  @BeforeAll
  static void trainANet() throws IOException {
    try (PluginRegistry registry = PluginRegistry.load(Kinds.ALL, List.of())) {
      digits = Experiment.create(registry, PluginSpec.of("digits"), new Seed(0)).train();
    }
    Path first = folder.resolve("first");
    train(images(2, 0, 3000, 0) + " --nb-workers 5 --f 1 --lr 3 --max-step 400", first);
    fromTrained = " --nb-workers 7 --f 2 --init-from " + first;
  }

  private static Outcome train(String options) {
    return train(options, "-");
  }

  private static Outcome train(String options, Object dir) {
    Outcome outcome =
        Runs.run(
            RunFiles.words(
                options + NET + " --evaluation-delta -1 --no-progress --checkpoint-dir " + dir));
    assertEquals(0, outcome.status(), outcome.err());
    assertFalse(outcome.out().contains("its trial failed"), outcome.out());
    return outcome;
  }

  private static String find(String pattern, Outcome outcome) {
    Matcher matcher = Pattern.compile(pattern).matcher(outcome.out());
    assertTrue(matcher.find(), outcome.out());
    return matcher.group(1);
  }

  private static Path write(int inputs, List<String> rows) throws IOException {
    String header =
        IntStream.range(0, inputs).mapToObj(k -> "x" + k + ",").collect(Collectors.joining());
    Path file = Files.createTempFile(folder, "rows", ".csv");
    return Files.writeString(file, header + "y\n" + String.join("\n", rows));
  }

  /** Returns the options for some digits, with the last thousand for testing. */
  private static String images(int block, int from, int count, int labelShift) throws IOException {
    return "--dataset csv,label:y,scale:false,file:%s,test-file:%s"
        .formatted(
            pooled(block, from, count, labelShift),
            pooled(block, digits.size() - 1000, 1000, labelShift));
  }

  /** Writes digits with the mean of each square block of pixels. */
  private static Path pooled(int block, int from, int count, int labelShift) throws IOException {
    int side = SIDE / block;
    Batch image = new Batch(digits.shape(), 1);
    List<String> rows = new ArrayList<>();
    for (int row = from; row < from + count; row++) {
      digits.read(row, image, 0);
      float[] means = new float[side * side];
      for (int pixel = 0; pixel < SIDE * SIDE; pixel++) {
        int cell = pixel / SIDE / block * side + pixel % SIDE / block;
        means[cell] += image.inputs()[pixel] / (block * block);
      }
      rows.add(Floats.join(",", means) + ",k" + ((int) digits.target(row) + labelShift) % 10);
    }
    return write(side * side, rows);
  }

  /** Returns the options for invented prices of flats, which are in the hundreds. */
  private static String flats(boolean standardized) throws IOException {
    SplittableRandom random = new SplittableRandom(9);
    List<String> rows = new ArrayList<>();
    for (int row = 0; row < 3000; row++) {
      double area = random.nextDouble(30, 220);
      double age = random.nextDouble(80);
      double rooms = Math.rint(area / 30 + random.nextDouble(-1.2, 1.2));
      double km = -8 * StrictMath.log(1 - random.nextDouble());
      double location = StrictMath.exp(-km / 25);
      double price =
          60 + 2.2 * area * location - 0.8 * age + 9 * rooms + random.nextDouble(-40, 40);
      double[] values =
          standardized
              ? new double[] {
                (area - 125) / 55, (age - 40) / 23, (rooms - 4) / 2, km / 8 - 1, price
              }
              : new double[] {area, age, rooms, km, price};
      rows.add(Doubles.join(",", values));
    }
    return "--dataset csv,label:y,scale:false,file:" + write(4, rows);
  }

  /** At three times the rate, the attack leaves 0.1 without the look-ahead. */
  @ParameterizedTest
  @QuickCases(1)
  @ValueSource(strings = {" --look-ahead never", ""})
  void aRateIsNotRaisedUntilAnAttackRuinsTheModel(String defence) throws IOException {
    Outcome outcome =
        train(
            images(4, 0, 4000, 0)
                + " --nb-workers 5 --f 2 --max-step 300 --nb-real-byz-workers 2 --attack mimic"
                + defence);

    assertTrue(outcome.result("top1-X-acc") > 0.7, outcome.out());
  }

  /** The best rates reach about 0.95 and 0.8. At three times those, some seeds diverge. */
  @ParameterizedTest
  @CsvSource({"true, 0.9", "false, 0.6"})
  void theRateOfLocalStepsIsStableInTheRun(boolean standardized, double minScore)
      throws IOException {
    String command = flats(standardized) + " --nb-workers 7 --f 2" + ROUNDS;
    Outcome first = train(command + " --seed 1");
    Outcome second = train(command + find("chosen:(.*)", first) + " --seed 2");

    assertTrue(first.result("r2") > minScore, first.out());
    assertTrue(second.result("r2") > minScore, second.out());
  }

  /** Each sample is a chance for noise to win, so the full tier tries several. */
  @ParameterizedTest
  @QuickCases(1)
  @ValueSource(strings = {ROUNDS, " --max-step 200"})
  void noiseDoesNotChooseTheRateForTrainedWeights(String length) throws IOException {
    for (int sample = 0; sample < Tier.choose(1, 6); sample++) {
      Outcome outcome = train(images(2, 3000 + 300 * sample, 300, 0) + fromTrained + length);

      assertEquals("0.1", find("(?:local-learning-rate |initial-rate:)([\\d.]+)", outcome));
    }
  }

  @Test
  void trainedWeightsGetARateThatLearnsNewLabels() throws IOException {
    String command = images(2, 0, 3000, 3) + fromTrained + " --max-step 200";
    double byHand = train(command + " --lr 1").result("top1-X-acc");

    Outcome outcome = train(command);

    assertTrue(outcome.result("top1-X-acc") > byHand - 0.02, outcome.out());
  }

  @ParameterizedTest
  @QuickCases({1, 2})
  @ValueSource(
      strings = {
        "--participation 3",
        "--trainer replicated-servers",
        "--trainer asynchronous --pace 1=3",
        "--weights examples --weight-cap 500",
        "--codec rand-k,ratio:0.5",
        "--audit 0.2 --exclude-after 2",
        "--trusted-workers 0,4",
        "--validation-share 0.1 --keep-best",
        "--local-steps 2 --optimizer momentum --lr exponential,initial-rate:0.1",
        "--partition dirichlet,alpha:0.2"
      })
  void everyKindOfRunHasATrialThatIgnoresItsSeedAndAttackers(String kind) {
    String command = "--dataset blobs --nb-workers 5 --f 1 --max-step 12 " + kind;
    // Audits refuse colluding attacks
    String attack = kind.startsWith("--audit") ? "blind-inversion" : "reverse";
    String attacked = " --seed 3 --nb-real-byz-workers 1 --byzantine-ids 2 --attack " + attack;

    assertEquals(
        find("chosen:(.*)", train(command)), find("chosen:(.*)", train(command + attacked)));
  }
}
