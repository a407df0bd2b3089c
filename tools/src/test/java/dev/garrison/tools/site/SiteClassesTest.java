package dev.garrison.tools.site;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.runner.Main;
import dev.garrison.testing.QuickCases;
import java.nio.file.Files;
import java.util.List;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SiteClassesTest extends SiteCommands {
  private static final String RUN = "--model jvm-logistic --aggregator median --until-step 5 ";
  private static final String REHEARSED =
      RUN + "--site-data csv,file:@a.csv csv,file:@b.csv csv,file:@c.csv ";

  @ParameterizedTest
  @Tag("gate")
  @ValueSource(strings = {"--class-weights soft", "--class-weights balanced", "--logit-offset"})
  @QuickCases(1)
  void sitesActAsTheirRehearsalDoesAndAResumeNeedsTheOption(String option) throws Exception {
    List<Future<Integer>> sites = NAMES.stream().map(name -> join(name, TABLE)).toList();
    train(RUN + option + served());
    assertComplete(sites);
    assertRehearsalIsTheSame(RUN + option, TABLE);
    train(REHEARSED + "--checkpoint-dir @plain");
    assertNotEquals(scores("plain"), scores("real"));
    assertEquals(
        2,
        Main.run(
            stop,
            words(training(REHEARSED.replace("step 5", "step 6") + "--checkpoint-dir @rehearsed"))),
        printed::err);
  }

  @ParameterizedTest
  @ValueSource(strings = {"--class-weights soft", "--class-weights balanced", "--logit-offset"})
  void aRegressionRefusesThem(String option) throws Exception {
    schema("csv,file:@a.csv,label:x,task:regression");
    assertEquals(2, Main.run(stop, words(training("--aggregator median " + option + served()))));
    assertTrue(printed.err().contains("needs one class per example"), printed::err);
  }

  @Test
  @Tag("gate")
  void repeatedExamplesDoNotCountForTheLeastBatch() throws Exception {
    Files.writeString(
        dir.resolve("c.csv"),
        "x,town,ill\n9,north,yes\n"
            + IntStream.range(0, 40)
                .mapToObj(x -> -x + ",south,no\n")
                .collect(Collectors.joining()));
    Future<Integer> server =
        threads.submit(
            () -> Main.run(stop, words(training(RUN + "--class-weights balanced" + served()))));
    assertEquals(2, join("c", TABLE + ",test-file:@a.csv --min-batch 20").get());
    assertTrue(printed.err().contains("only 17 different examples"), printed::err);
    assertFalse(server.isDone());
  }
}
