package dev.garrison.tools.site;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.Lists;
import dev.garrison.core.UserException;
import dev.garrison.core.text.UserJson;
import dev.garrison.results.records.EvaluationFile;
import dev.garrison.results.scores.Scorecard;
import dev.garrison.runner.Main;
import dev.garrison.sites.member.HomeModels;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Future;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class PersonalSiteTest extends SiteCommands {
  private static final String RUN =
      "--model jvm-logistic --aggregator median --f 1 --until-step 60 ";
  private static final String REHEARSED =
      "--personal --checkpoint-dir @rehearsed --site-data csv,file:@a.csv csv,file:@b.csv csv,file:@c.csv";

  /** Gives a site the opposite of the others' labels. */
  private void invert(String name) throws IOException {
    Files.writeString(
        dir.resolve(name + ".csv"),
        IntStream.range(-50, 50)
            .mapToObj(x -> x + ",south," + (x > 0 ? "no\n" : "yes\n"))
            .collect(Collectors.joining("", "x,town,ill\n", "")));
  }

  private Path current() {
    return HomeModels.current(dir.resolve("c-home")).orElseThrow();
  }

  @Test
  @Tag("gate")
  void anOutvotedSiteKeepsItsOwnModelAsRehearsedUntilTheNextRun() throws Exception {
    invert("c");
    List<Future<Integer>> sites =
        List.of(join("a", TABLE), join("b", TABLE), join("c", TABLE + " --personal"));
    train(RUN + served());
    assertComplete(sites);
    assertEquals(dir.resolve("c-home/trained-alone"), current(), printed::out);
    assertEquals(1, UserJson.read(dir.resolve("a-home/site.json")).get("format").integer());
    assertEquals(3, UserJson.read(dir.resolve("c-home/site.json")).get("format").integer());
    // The new format does not make a member's own file a damaged limit in the next run
    Files.writeString(dir.resolve("c-home/limits.json"), "[]");
    Matcher row =
        Pattern.compile("(?m)^personal +([\\d.]+)%.*% +(a model.*\\d)").matcher(printed.out());
    assertTrue(row.find(), printed::out);

    train(RUN + REHEARSED);
    assertEquals(scores("real"), scores("rehearsed"));
    assertTrue(printed.out().contains("(c.csv) keeps " + row.group(2)), printed::out);
    Scorecard card = Scorecard.read(dir.resolve("rehearsed")).orElseThrow();
    double accuracy = card.sites().get(2).scores().evaluation().accuracy().orElseThrow();
    // The table has one decimal
    assertEquals(Double.parseDouble(row.group(1)), 100 * accuracy, 0.05);
    assertTrue(accuracy > 0.8);

    assertEquals(0, site("report --home @c-home --keep"));
    assertFalse(Files.exists(dir.resolve("c-home/trained-alone")));
    Files.writeString(dir.resolve("one.csv"), "x,town,ill\n9,south,no\n");
    assertEquals(
        0,
        site("report --home @c-home --personal --data csv,file:@one.csv,test-file:@a.csv"),
        printed::err);
    assertEquals(dir.resolve("c-home/model"), current());

    // Test rows that favour the joint model have no say
    assertEquals(
        0, site("report --home @c-home --personal --data csv,file:@c.csv,test-file:@a.csv"));
    assertEquals(dir.resolve("c-home/trained-alone"), current());

    sites = NAMES.stream().map(name -> join(name, TABLE)).toList();
    train(RUN.replace("60", "61") + served());
    assertComplete(sites);
    assertEquals(dir.resolve("c-home/model"), current());

    Files.writeString(dir.resolve("c-home/site.json"), "{\"format\": 99}");
    assertTrue(assertThrows(UserException.class, this::current).getMessage().contains("upgrade"));
  }

  @Test
  @Tag("gate")
  void aRegressionImprovesAtItsWorstSite() throws Exception {
    invert("c");
    schema("csv,file:@a.csv,label:x,task:regression");
    train("--aggregator median --f 1 --until-step 60 --evaluation-delta 59 " + REHEARSED);
    List<Double> errors =
        Lists.reverse(EvaluationFile.read(dir.resolve("rehearsed/eval"))).stream()
            .map(line -> line.metrics().get("worst-site-rmse"))
            .toList();
    assertTrue(errors.get(0) < errors.get(1) / 2, errors::toString);
  }

  @Test
  void aSiteThatStaysUnderABudgetRefusesItBeforeTheBudgetIsStored() throws Exception {
    assertEquals(
        2, site(joining("a", TABLE + " --personal --stay --privacy-budget epsilon:3,delta:1e-5")));
    assertTrue(printed.err().contains("could time it"), printed::err);
    assertFalse(Files.exists(dir.resolve("a-home/privacy.json")));
  }

  @Test
  void amongRunsOnlyARehearsalTakesIt() throws Exception {
    assertEquals(
        2,
        Main.run(
            stop, words(RUN + "--dataset blobs --nb-workers 3 --personal --checkpoint-dir @real")));
    assertTrue(printed.err().contains("give --site-data"), printed::err);
    assertFalse(Files.exists(dir.resolve("real")));
    assertEquals(2, Main.run(stop, words(training(RUN + "--personal" + served()))));
    assertTrue(printed.err().contains("garrison site join"), printed::err);
  }
}
