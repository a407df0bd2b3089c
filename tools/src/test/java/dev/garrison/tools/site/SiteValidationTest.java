package dev.garrison.tools.site;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.primitives.Doubles;
import dev.garrison.runner.Main;
import dev.garrison.runner.outcome.RunOutcome;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.OptionalLong;
import java.util.SplittableRandom;
import java.util.concurrent.Future;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("gate")
class SiteValidationTest extends SiteCommands {
  private static final String RUN =
      "--model jvm-logistic --aggregator median --f 1 --keep-best --validation-delta 4 ";

  /** Noisy rows with many columns, which a linear model overfits. */
  @BeforeEach
  void writeTables() throws IOException {
    SplittableRandom random = new SplittableRandom(1);
    for (String name : List.of("a", "b", "c", "server")) {
      StringBuilder table = new StringBuilder("a,b,c,d,e,f,g,h,i,j,k,l,ill\n");
      for (int row = 0; row < 50; row++) {
        double[] x = random.doubles(12, -1, 1).toArray();
        table
            .append(Doubles.join(",", x))
            .append(x[0] > random.nextDouble(-1, 1) ? ",yes\n" : ",no\n");
      }
      Files.writeString(dir.resolve(name + ".csv"), table);
    }
    schema("csv,file:@a.csv,label:ill");
  }

  private RunOutcome federate(String options, String ofMembers) throws Exception {
    List<Future<Integer>> sites =
        NAMES.stream().map(name -> join(name, TABLE + ofMembers)).toList();
    train(options + served() + " --step-timeout none");
    assertComplete(sites);
    return RunOutcome.read(dir.resolve("real"));
  }

  private String log() throws IOException {
    return Files.readString(dir.resolve("a-home/log.jsonl"));
  }

  @Test
  void aResumedFederationDeliversTheModelThatItsRehearsalKeeps() throws Exception {
    String until =
        RUN + "--validation-share 0.4 --class-weights balanced --early-stopping 20 --until-step ";
    federate(until + 10, "");
    assertFalse(log().contains("balanced-accuracy"));
    RunOutcome real = federate(until + "900 --site-metrics", "");
    assertRehearsalIsTheSame(until + "900", TABLE);

    RunOutcome rehearsed = RunOutcome.read(dir.resolve("rehearsed"));
    long kept = rehearsed.keptStep().orElseThrow();
    assertEquals(OptionalLong.of(kept), real.keptStep());
    assertEquals(kept + 20, real.step());
    assertTrue(log().contains("saved the model of step " + kept + " "));
    assertTrue(
        log().contains("the AUC and balanced accuracy") && log().contains("balanced-accuracy"));
    for (String key : List.of("auc", "balanced-accuracy")) {
      assertEquals(
          rehearsed.workers().stream().map(site -> site.scores().get(key)).sorted().toList().get(1),
          real.scores().get("median-site-" + key));
    }
  }

  @Test
  void sitesWithABudgetGetTheBestModelByTheServersFileAndSendNoScore() throws Exception {
    RunOutcome real =
        federate(
            RUN
                + "--validation-data csv,file:@server.csv --privacy rate:0.2,noise:3 --until-step 12",
            " --privacy-budget epsilon:3,delta:1e-5");

    assertTrue(log().contains("saved the model of step " + real.keptStep().orElseThrow() + " "));
    assertTrue(real.scores().containsKey("validation-loss"));
    assertFalse(log().contains("\"scores\""));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          --keep-best | --validation-share 0.2
          --validation-share 0.2 | only for --keep-best
          --keep-best --validation-share 0.2 --privacy rate:0.2,noise:3 | send no scores
          --site-metrics --privacy rate:0.2,noise:3 | scores have no noise
          --validation-share 0.2 --validation-data csv,file:@a.csv | either the server or the sites
          --validation-data csv,file:@a.csv --test-data csv,file:@a.csv | repeats test examples
          """)
  void whatCannotWorkIsRefusedBeforeAnySiteJoins(String options, String message) throws Exception {
    assertEquals(
        2,
        Main.run(
            stop,
            words(training("--model jvm-logistic --aggregator median " + options + served()))));
    assertTrue(printed.err().contains(message), printed::err);
  }
}
