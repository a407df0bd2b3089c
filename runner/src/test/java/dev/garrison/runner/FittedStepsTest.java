package dev.garrison.runner;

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
import org.junit.jupiter.params.provider.ValueSource;

/** The recommended rate, clipping and weight decay follow the scale of the gradients. */
@Tag("gate")
class FittedStepsTest {
  private static final String NET = " --model mlp,hidden:16 --max-step 100";

  @TempDir private Path folder;

  private static Outcome train(String options) {
    Outcome outcome =
        Runs.run(
            Splitter.on(' ')
                .splitToList(
                    options
                        + " --nb-workers 5 --f 1 --evaluation-delta -1 --no-progress --checkpoint-dir -"));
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

  @Test
  void smallInputsGetAHigherRateAndTheAdvisedOneIsBetterStill() throws IOException {
    String command = patterns(0.15) + " --model jvm-logistic --max-step 100";
    Outcome first = train(command);

    Outcome advised = train(command + find("underfits.*( --lr \\S+)", first));

    assertTrue(Double.parseDouble(find("initial-rate:([\\d.]+)", first)) > 10, first.out());
    assertTrue(advised.result("loss") < 0.8 * first.result("loss"), advised.out());
  }

  @Test
  void aModelThatOnlyRanksWellIsSaidToUnderfit() throws IOException {
    Outcome outcome = train(patterns(0.03) + " --model jvm-logistic --max-step 100");

    assertTrue(outcome.out().contains("standardize its inputs if they are tiny"), outcome.out());
  }

  @Test
  void unscaledInputsGetARateThatTheNetSurvives() throws IOException {
    Outcome outcome = train(patterns(500) + NET);

    assertTrue(Double.parseDouble(find("initial-rate:([\\d.]+)", outcome)) < 1, outcome.out());
    assertTrue(outcome.out().contains("deactivated most of the net's units"), outcome.out());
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

    assertEquals("0.1", find("the net has died.*--lr (\\S+)", outcome));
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
  @ValueSource(strings = {"--trainer ensemble", "--privacy rate:0.05,noise:1"})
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
