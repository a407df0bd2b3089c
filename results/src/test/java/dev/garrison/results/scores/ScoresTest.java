package dev.garrison.results.scores;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.Iterables;
import com.google.common.collect.Sets;
import com.google.common.io.Resources;
import com.google.common.primitives.Floats;
import com.google.gson.Gson;
import dev.garrison.core.UserException;
import dev.garrison.experiments.Evaluation;
import dev.garrison.experiments.schema.Scaling;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ScoresTest {
  @TempDir Path folder;

  private record Reference(
      String name, List<Float> targets, List<Float> outputs, Map<String, Double> scores) {}

  private static List<String> numbers(int classes) {
    return IntStream.range(0, classes).mapToObj(Integer::toString).toList();
  }

  private static Scores finish(Tally tally) {
    return tally.scores(new Evaluation(1, OptionalDouble.empty()));
  }

  /** The scores of a confusion matrix, given row by row. */
  private static Scores of(List<String> names, int... matrix) {
    Tally tally = new ClassTally(names, 1, IntStream.of(matrix).sum());
    for (int cell = 0; cell < matrix.length; cell++) {
      int actual = cell / names.size();
      float[] logits = new float[names.size()];
      logits[cell % names.size()] = 1;
      for (int i = 0; i < matrix[cell]; i++) {
        tally.add(new float[] {actual}, logits);
      }
    }
    return finish(tally);
  }

  private static Scores binary(int... matrix) {
    return of(List.of("no", "yes"), matrix);
  }

  @Test
  void theyEqualScikitLearnsWithTiesAndAbsentClasses() throws IOException {
    List<String> lines =
        Resources.readLines(Resources.getResource("scores/scikit-learn.jsonl"), UTF_8);
    assertEquals(13, lines.size());
    for (String line : lines) {
      Reference known = new Gson().fromJson(line, Reference.class);
      int rows = known.targets().size();
      int width = known.outputs().size() / rows;
      Tally tally =
          width == 1
              ? new ValueTally(new Scaling(1000, 50), rows)
              : new ClassTally(numbers(width), 1, rows);
      for (int from = 0; from < rows; from += 4) {
        int to = Math.min(rows, from + 4);
        tally.add(
            Floats.toArray(known.targets().subList(from, to)),
            Floats.toArray(known.outputs().subList(from * width, to * width)));
      }
      Map<String, Double> own = finish(tally).named();
      assertEquals(
          known.scores().keySet(), Sets.difference(own.keySet(), Set.of("useless")), known.name());
      // Only the order of additions differs
      known
          .scores()
          .forEach(
              (key, value) -> assertEquals(value, own.get(key), 1e-9, known.name() + ": " + key));
    }
  }

  @Test
  void aRankingEqualsComparingAllPairs() {
    for (int seed = 0; seed < 60; seed++) {
      SplittableRandom random = new SplittableRandom(seed);
      int[] targets = IntStream.concat(IntStream.of(0, 1), random.ints(10L * seed, 0, 3)).toArray();
      float[] p = Floats.toArray(random.ints(targets.length, 0, 1 << (seed % 12)).boxed().toList());
      double wins = 0;
      double precisions = 0;
      int[] positives = IntStream.range(0, p.length).filter(i -> targets[i] == 1).toArray();
      for (int i : positives) {
        double reach = 0;
        double right = 0;
        for (int j = 0; j < p.length; j++) {
          wins += targets[j] == 1 ? 0 : (Math.signum(p[i] - p[j]) + 1) / 2;
          reach += p[j] >= p[i] ? 1 : 0;
          right += p[j] >= p[i] && targets[j] == 1 ? 1 : 0;
        }
        precisions += right / reach;
      }
      Ranking ranking = Ranking.of("", 1, targets, p);
      // Only the order of additions differs
      assertEquals(
          wins / positives.length / (p.length - positives.length),
          ranking.auc(),
          1e-12,
          "seed " + seed);
      assertEquals(
          precisions / positives.length, ranking.averagePrecision(), 1e-12, "seed " + seed);
      assertEquals(
          new Ranking.Threshold(1, 1, (float) ranking.share()), Iterables.getLast(ranking.curve()));
      assertTrue(ranking.curve().size() <= 203, "seed " + seed);
    }
  }

  @Test
  void aModelThatClearlyBeatsTheConstantAnswerOnlyGetsADoubtForAClassThatItNeverPredicts() {
    Scores good = of(numbers(3), 20, 0, 0, 0, 20, 0, 4, 0, 0);
    assertEquals(List.of(), good.useless());
    assertEquals(
        List.of("the model finds no example of the class \"2\" (4 of 44 examples)"), good.doubts());
    // Wrong guesses of a class with one example hide the lead in balanced accuracy
    assertEquals(
        List.of(), of(numbers(4), 70, 0, 30, 0, 0, 70, 30, 0, 1, 0, 0, 0, 1, 0, 0, 0).useless());
  }

  @Test
  void aModelThatBeatsNoConstantOrHardlyAndNeverPredictsAClassIsUseless() {
    assertEquals(
        List.of("its accuracy of 0.9850 does not beat the 0.9870 of always answering \"no\""),
        binary(985, 2, 13, 0).useless());
    assertEquals(
        List.of("it never predicts the class \"2\" (4 of 44 examples)"),
        of(numbers(3), 12, 8, 0, 9, 11, 0, 4, 0, 0).useless());
    assertEquals(2, binary(987, 0, 13, 0).useless().size());
    assertEquals(1, binary(494, 493, 6, 7).useless().size(), "a coin");
    Tally mean = new ValueTally(new Scaling(10, 2), 2);
    mean.add(new float[] {-1, 1}, new float[2]);
    assertEquals(
        List.of("its rmse of 2.00000 does not beat the 2.00000 of always answering 10.0000"),
        finish(mean).useless());
  }

  @Test
  void aNearlyPerfectScoreIsNotedUnlessAConstantAnswerComesClose() {
    assertTrue(binary(50, 0, 1, 49).nearlyPerfect().orElseThrow().contains("accuracy of 0.9900"));
    assertEquals(Optional.empty(), binary(49, 1, 1, 49).nearlyPerfect());
    assertEquals(Optional.empty(), binary(987, 0, 8, 5).nearlyPerfect());
    assertEquals(Optional.empty(), binary(10, 0, 0, 0).nearlyPerfect());
  }

  @Test
  void doubtfulModelsGetANoteAndGoodOnesNone() {
    Map.of(
            "ahead in balanced accuracy",
            binary(900, 87, 1, 12),
            "may be chance",
            binary(6, 4, 5, 5),
            "the same label",
            binary(10, 0, 0, 0),
            "finds no example of the class \"2\"",
            of(numbers(3), 20, 0, 1, 0, 20, 0, 4, 0, 0))
        .forEach((text, scores) -> {
          assertEquals(List.of(), scores.useless());
          assertTrue(Iterables.getOnlyElement(scores.doubts()).contains(text), text);
        });
    for (Scores good : List.of(binary(987, 0, 8, 5), of(numbers(3), 9, 0, 0, 0, 9, 0, 0, 0, 0))) {
      assertEquals(List.of(), good.useless());
      assertEquals(List.of(), good.doubts());
    }
  }

  @Test
  void outputsThatAreNotFiniteDefineNoScore() {
    for (float bad : new float[] {Float.NaN, Float.POSITIVE_INFINITY}) {
      for (Tally tally :
          List.of(new ClassTally(numbers(2), 1, 2), new ValueTally(Scaling.NONE, 2))) {
        tally.add(new float[] {0, 1}, new float[] {0, bad, 0, 1});
        assertEquals(Map.of(), finish(tally).named());
      }
    }
  }

  @Test
  void manyClassesKeepNoProbabilitiesAndFewMistakes() {
    int classes = 2300;
    Tally tally = new ClassTally(numbers(classes), 1, classes);
    float[] logits = new float[classes];
    IntStream.range(0, classes).forEach(k -> tally.add(new float[] {k}, logits));
    Scores scores = finish(tally);
    assertEquals(OptionalDouble.empty(), scores.value(Metric.AUC));
    assertEquals(OptionalDouble.of(1.0 / classes), scores.value(Metric.BALANCED_ACCURACY));
    assertEquals(30, scores.diagnostics().confusions().size());
    assertEquals(6, scores.named().size());
    assertTrue(scores.useless().get(1).contains("\"3\" and 2296 more"));
  }

  @Test
  void classNamesCannotBreakAnEvaluationLine() {
    assertEquals(0.5, of(List.of("a:\tb", "é"), 1, 1, 0, 1).named().get("recall-a__b"));
    assertEquals(0.5, of(List.of("<5", ">5"), 1, 1, 0, 1).named().get("recall-0"));
    assertEquals(0.5, of(List.of("loss", "win"), 1, 1, 0, 1).named().get("recall-0"));
  }

  @Test
  void thePositiveClassIsTheSecondUnlessTheFirstIsRare() {
    assertEquals(1, new ClassShares(new long[] {40, 60}).positive());
    assertEquals(0, new ClassShares(new long[] {3, 97}).positive());
  }

  @Test
  void everyKeyHasItsDirection() {
    for (String key : List.of("top1-X-acc", "validation-auc", "r2", "recall-rmse")) {
      assertTrue(Metric.isHigherBetter(key), key);
    }
    for (String key : List.of("validation-loss", "worst-site-rmse", "attack-success", "useless")) {
      assertFalse(Metric.isHigherBetter(key), key);
    }
  }

  @Test
  void aCardIsReadAsWrittenAndADamagedOneIsRefused() throws IOException {
    Optional<Scores> scores = Optional.of(binary(5, 1, 2, 3));
    Scorecard.of(3, scores, Optional.empty()).write(folder);
    assertEquals(scores, Scorecard.read(folder).orElseThrow().test());
    String text = Files.readString(folder.resolve(Scorecard.FILE));
    for (String damaged :
        List.of(
            "",
            "[]",
            text.substring(0, 90),
            text.replace("\"format\":1", "\"format\":2"),
            text.replace("\"actual\":1", "\"actual\":7"),
            text.replace("curve", "x"))) {
      Files.writeString(folder.resolve(Scorecard.FILE), damaged);
      assertThrows(UserException.class, () -> Scorecard.read(folder), damaged);
    }
  }

  @Test
  void theVerdictCountsGroupsAndNotRows() {
    Scores rows =
        Scores.of(
            new ClassScores(
                1,
                List.of(
                    new ClassScores.Score("no", 120, 96, 72),
                    new ClassScores.Score("yes", 64, 88, 40))));
    assertEquals(List.of(), rows.useless());
    assertEquals(1, rows.inGroups(23).useless().size());
    assertTrue(rows.inGroups(2).doubts().get(1).contains("184 test examples in 2 groups"));
    assertEquals(rows.named().keySet(), rows.inGroups(23).named().keySet());
  }
}
