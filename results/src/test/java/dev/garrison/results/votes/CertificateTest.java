package dev.garrison.results.votes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.collect.ContiguousSet;
import com.google.common.collect.Sets;
import com.google.common.io.Resources;
import com.google.common.math.Quantiles;
import com.google.common.primitives.Doubles;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import dev.garrison.experiments.schema.Label;
import dev.garrison.experiments.schema.Scaling;
import java.io.IOException;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CertificateTest {
  private static final double MISSING = Double.NaN;

  /** All multisets of a size. */
  private static List<List<Double>> multisets(List<Double> choices, int size) {
    if (size == 0) {
      return List.of(List.of());
    }
    return IntStream.range(0, choices.size())
        .boxed()
        .flatMap(first ->
            multisets(choices.subList(first, choices.size()), size - 1).stream()
                .map(rest -> joined(List.of(choices.get(first)), rest)))
        .toList();
  }

  private static List<Double> joined(List<Double> some, List<Double> others) {
    return Stream.concat(some.stream(), others.stream()).toList();
  }

  /** All ballots of a size that keep the cast votes of any k − f models. */
  private static Stream<List<Double>> worlds(
      List<Double> seen, int f, List<Double> choices, int size) {
    return Sets.combinations(ContiguousSet.closedOpen(0, seen.size()), seen.size() - f).stream()
        .map(kept -> kept.stream().map(seen::get).filter(Double::isFinite).toList())
        .distinct()
        .flatMap(known ->
            multisets(choices, size - known.size()).stream().map(rest -> joined(known, rest)));
  }

  private static Set<Integer> winners(List<Double> seen, int f, List<Double> classes, int size) {
    return worlds(seen, f, classes, size)
        .map(world ->
            Collections.max(
                    classes, Comparator.comparingInt(one -> Collections.frequency(world, one)))
                .intValue())
        .collect(Collectors.toSet());
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 3, 4})
  @Tag("gate")
  void everyFormulaAgreesWithAnEnumerationInBothDirections(int count) {
    List<Double> classes = IntStream.range(0, count).asDoubleStream().boxed().toList();
    for (int k = 1; k <= 7; k++) {
      for (int f = 0; 2 * f < k; f++) {
        for (List<Double> seen : multisets(joined(List.of(MISSING), classes), k)) {
          checkPlurality(seen, f, classes);
          checkMedian(seen, f);
        }
      }
    }
  }

  private static void checkPlurality(List<Double> seen, int f, List<Double> classes) {
    String name = seen + ", f=" + f;
    Plurality vote = new Plurality(Doubles.toArray(seen), classes.size());
    Set<Integer> only = Set.of(vote.winner());
    Set<Integer> possible = winners(seen, f, classes, seen.size());
    assertEquals(
        winners(seen, f, classes, seen.size() - f).equals(only), vote.isCertified(f), name);
    assertEquals(possible.equals(only), vote.withstands(f), name);
    for (int target = 0; target < classes.size(); target++) {
      assertEquals(possible.contains(target), vote.canElect(target, f), name);
    }
  }

  private static void checkMedian(List<Double> seen, int f) {
    DoubleSummaryStatistics medians =
        worlds(seen, f, List.of(-1e9, 1.5, 1e9), seen.size())
            .mapToDouble(Quantiles.median()::compute)
            .map(median -> Math.abs(median) > 99 ? median * Double.POSITIVE_INFINITY : median)
            .summaryStatistics();
    BoundedMedian vote = BoundedMedian.of(Doubles.toArray(seen), f);
    assertEquals(
        List.of(medians.getMin(), medians.getMax()),
        List.of(vote.low(), vote.high()),
        seen + ", f=" + f);
  }

  @Test
  void theVectorsSharedWithPythonHold() throws IOException {
    JsonObject shared =
        JsonParser.parseString(Resources.toString(Resources.getResource("votes.json"), UTF_8))
            .getAsJsonObject();
    for (JsonElement one : shared.getAsJsonArray("classes")) {
      Plurality vote = new Plurality(votes(one), (int) number(one, "classes"));
      assertEquals(number(one, "winner"), vote.winner());
      assertEquals(number(one, "lead"), vote.lead());
    }
    for (JsonElement one : shared.getAsJsonArray("values")) {
      assertEquals(
          new BoundedMedian(number(one, "median"), number(one, "low"), number(one, "high")),
          BoundedMedian.of(votes(one), (int) number(one, "f")));
    }
  }

  private static double number(JsonElement vector, String key) {
    return vector.getAsJsonObject().get(key).getAsDouble();
  }

  private static double[] votes(JsonElement vector) {
    return vector.getAsJsonObject().getAsJsonArray("votes").asList().stream()
        .mapToDouble(vote -> vote.isJsonNull() ? MISSING : vote.getAsDouble())
        .toArray();
  }

  @Test
  void aRegressionIsWarnedOfExactlyWhereSilentLiarsRemoveItsBounds() {
    for (int f = 1; f <= 3; f++) {
      for (int models = 2 * f + 1; models <= 5 * f + 1; models++) {
        double[] votes = new double[models];
        Arrays.fill(votes, 0, f, Double.NaN);
        assertEquals(
            BoundedMedian.of(votes, f).isCertified(),
            VoteSize.check(models, f, new Label.Value("y", Scaling.NONE)).isEmpty());
      }
    }
  }
}
