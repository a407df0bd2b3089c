package dev.garrison.runner.scenarios;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.base.Splitter;
import com.google.common.primitives.Doubles;
import dev.garrison.testing.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The recommended rate, clipping and weight decay follow a measurement of the model. */
@Tag("gate")
class FittedStepsTest {
  private static final String NET = " --model mlp,hidden:16 --max-step 100";

  @TempDir private Path folder;

  private static Outcome train(String options) {
    return train(options, "-");
  }

  private static Outcome train(String options, Object dir) {
    Outcome outcome =
        Runs.run(
            Splitter.on(' ')
                .splitToList(
                    options
                        + " --nb-workers 5 --f 1 --evaluation-delta -1 --no-progress --checkpoint-dir "
                        + dir));
    assertEquals(0, outcome.status(), outcome.err());
    return outcome;
  }

  private static String find(String pattern, Outcome outcome) {
    Matcher matcher = Pattern.compile(pattern).matcher(outcome.out());
    assertTrue(matcher.find(), outcome.out());
    return matcher.group(1);
  }

  private String table(String header, int rows, Function<SplittableRandom, String> row)
      throws IOException {
    SplittableRandom random = new SplittableRandom(1);
    Path file = folder.resolve("table.csv");
    Files.write(
        file,
        Stream.concat(Stream.of(header), Stream.generate(() -> row.apply(random)).limit(rows))
            .toList());
    return "--dataset csv,label:y,file:" + file;
  }

  /** Writes ten classes, each of which raises three of 30 noisy inputs, in a unit of this size. */
  private String patterns(double unit) throws IOException {
    String header =
        IntStream.range(0, 30).mapToObj(k -> "x" + k + ",").collect(Collectors.joining());
    return table(
            header + "y",
            1500,
            random -> {
              int label = random.nextInt(10);
              double[] inputs = new double[30];
              Arrays.setAll(
                  inputs, k -> unit * (random.nextDouble() + (k % 10 == label ? 0.45 : 0)));
              return Doubles.join(",", inputs) + ",k" + label;
            })
        + ",scale:false";
  }

  private static double peak(Outcome outcome) {
    return Double.parseDouble(find("initial-rate:([\\d.]+)", outcome));
  }

  @Test
  void smallInputsGetAFarHigherRate() throws IOException {
    Outcome outcome = train(patterns(0.15) + " --model jvm-logistic --max-step 100");

    // The first guess is at most 30
    assertTrue(peak(outcome) > 30, outcome.out());
  }

  @Test
  void theRateThatAnUnderfittingRunAdvisesIsBetter() throws IOException {
    String command = patterns(0.15) + " --model jvm-logistic --max-step 100";
    Outcome first = train(command + " --lr 20");

    Outcome advised = train(command + find("underfits.*( --lr \\S+)", first));

    assertTrue(advised.result("loss") < 0.8 * first.result("loss"), advised.out());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          --aggregator average --lr 0.3 --max-step 100 | a larger --lr
          --local-steps 3 --local-learning-rate 0.1 --max-step 100 | a larger --local-learning-rate
          --local-steps 30 --local-learning-rate 0.1 --max-step 10 | a larger --local-learning-rate
          --privacy rate:0.2,noise:0.3 --lr 0.3 --max-step 100 | a larger --lr
          """)
  void everyKindOfRunSaysThatItUnderfits(String options, String remedy) throws IOException {
    Outcome outcome = train(patterns(1) + " --model jvm-logistic " + options);

    assertTrue(find("warning: the model underfits(.*)", outcome).endsWith(remedy), outcome.out());
  }

  @Test
  void aRegressionSaysThatItUnderfits() throws IOException {
    String command =
        table(
                "x,y",
                1000,
                random -> {
                  double x = random.nextDouble();
                  return x + "," + (x + 0.3 * random.nextDouble());
                })
            + " --model linregnet --max-step 60";

    assertTrue(train(command + " --lr 0.003").out().contains("predictions vary less"));
    assertFalse(train(command).out().contains("underfits"));
  }

  /** Writes rows whose label tells, with some noise, which of two inputs is greater. */
  private String comparisons(String greater, String less, boolean withUnknownColumn)
      throws IOException {
    return table(
        withUnknownColumn ? "a,b,y,c" : "a,b,y",
        1000,
        random -> {
          double[] draws = random.doubles(4).toArray();
          String label = draws[0] - draws[1] > 0.5 * (draws[2] - 0.5) ? greater : less;
          return "%s,%s,%s".formatted(draws[0], draws[1], label)
              + (withUnknownColumn ? "," + draws[3] : "");
        });
  }

  @Test
  void givenWeightsGetALowRateOnlyIfTheyFitTheData() throws IOException {
    Path first = folder.resolve("first");
    String rest = " --model jvm-logistic --max-step 100";
    train(comparisons("yes", "no", false) + rest, first);
    rest += " --init-from " + first;

    // The new column shows that the trials read the table by the model's schema
    Outcome fitting = train(comparisons("yes", "no", true) + rest);
    Outcome misfitting = train(comparisons("no", "yes", false) + rest);
    Outcome withGivenRate = train(comparisons("no", "yes", false) + rest + " --lr 0.3");

    assertEquals(0.1, peak(fitting), fitting.out());
    assertTrue(fitting.out().contains("in a short trial"), fitting.out());
    assertFalse(find("chosen:(.*)", fitting).contains("weight-decay"), fitting.out());
    assertTrue(peak(misfitting) >= 1, misfitting.out());
    assertTrue(misfitting.result("top1-X-acc") > 0.8, misfitting.out());
    assertFalse(find("chosen:(.*)", withGivenRate).contains("weight-decay"), withGivenRate.out());
  }

  @Test
  void theLocalRateFollowsTheScaleOfTheInputs() throws IOException {
    String options = " --model jvm-logistic --local-steps 4 --max-step 50";
    String rate = "--local-learning-rate (\\S+)";

    assertTrue(Double.parseDouble(find(rate, train(patterns(1) + options))) > 0.1);
    assertTrue(
        Double.parseDouble(find(rate, train(patterns(500) + NET + " --local-steps 4"))) < 0.01);
  }

  @Test
  void unscaledInputsGetARateThatTheNetSurvives() throws IOException {
    Outcome outcome = train(patterns(500) + NET);

    assertTrue(peak(outcome) < 1, outcome.out());
    assertTrue(outcome.out().contains("a higher one harmed the model"), outcome.out());
  }

  @Test
  void aWholeScheduleIsSaidToCostTheDecay() throws IOException {
    String command = patterns(1) + NET + " --lr ";

    assertTrue(train(command + "fixed,initial-rate:0.3").err().contains("no weight decay"));
    assertFalse(train(command + "0.3").err().contains("no weight decay"));
  }

  @Test
  void aDeadNetIsReported() throws IOException {
    Outcome outcome = train(patterns(500) + NET + " --lr 3");

    assertEquals(
        "0.1", find("warning: this model is useless: .*; the net has died.*--lr (\\S+)", outcome));
  }

  @Test
  void underPrivacyOnlyTestExamplesShowThatANetDied() throws IOException {
    String data = patterns(500) + ",test-file:";
    String options = " --model mlp,hidden:16 --max-step 20 --lr 30 --privacy rate:0.1,noise:0.1";
    Path table = folder.resolve("table.csv");
    // Zeros activate no unit of the initial net either, so they cannot show that any died
    Path zeros = folder.resolve("zeros.csv");
    Files.writeString(zeros, Files.readString(table).replaceAll("\\d+\\.[\\dE-]+", "0"));

    assertTrue(train(data + table + options).out().contains("the net has died"));
    assertFalse(train(data + zeros + options).out().contains("the net has died"));
  }

  @Test
  void decayKeepsANetFromMemorizingASmallTable() throws IOException {
    String command =
        table(
                "a,b,c,d,e,f,y",
                600,
                random -> {
                  double[] inputs = random.doubles(6).toArray();
                  return Doubles.join(",", inputs)
                      + (inputs[0] > random.nextDouble() ? ",yes" : ",no");
                })
            + " --model mlp --max-step 500";

    Outcome undecayed = train(command + " --optimizer sgd");
    Outcome advised = train(command + find("overfits.*( --optimizer \\S+)", undecayed));

    for (Outcome outcome : List.of(advised, train(command))) {
      // The true probabilities have a loss of 0.5
      assertTrue(outcome.result("loss") < 0.6, outcome.out());
      assertFalse(outcome.out().contains("overfits"), outcome.out());
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "--trainer ensemble",
        "--privacy rate:0.05,noise:1",
        "--privacy rate:0.05,noise:1 --local-steps 40"
      })
  void ensemblesAndPrivateRunsMeasureNothing(String mode) throws IOException {
    String rest = " --model jvm-logistic --max-step 2 " + mode;

    assertEquals(
        find("chosen:(.*)", train(patterns(1) + rest)),
        find("chosen:(.*)", train(patterns(0.03) + rest)));
  }

  @Test
  void attackersDoNotChangeTheChoice() throws IOException {
    String command = patterns(0.03) + " --model jvm-logistic --max-step 2";

    assertEquals(
        find("chosen:(.*)", train(command)),
        find("chosen:(.*)", train(command + " --nb-real-byz-workers 1 --attack huge")));
  }
}
