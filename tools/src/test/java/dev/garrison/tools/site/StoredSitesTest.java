package dev.garrison.tools.site;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.base.Splitter;
import dev.garrison.experiments.privacy.PrivacyLedger;
import dev.garrison.testing.Release;
import dev.garrison.tools.predict.Predicting;
import dev.garrison.tools.upgrade.FreshKeys;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The federations, invitations, homes and runs that each release stored, with new keys. */
@Tag("gate")
class StoredSitesTest extends SiteCommands {
  private static final String RUN = "--model jvm-logistic --worker-momentum 0.5 --until-step 6 ";

  /** TensorFlow predicts, and may give other last bits on another processor. */
  private static final double LAST_BITS = 1e-6;

  /** The homes of 0.2.0 have no models, limits or budgets. */
  static List<Release> since030() {
    return Release.all().stream().filter(release -> !release.version().equals("0.2.0")).toList();
  }

  @ParameterizedTest
  @MethodSource(Release.EACH)
  void homesContinueTheirRunWithTheirCertificates(Release release) throws Exception {
    FreshKeys.restore(release, "sites", dir, port);
    String members = read("fed/members.json");
    String home = read("a-home/site.json");

    String options = RUN + "--aggregator median --f 1";
    federate(options);
    // Before 0.9.0, a home held out single rows at random
    boolean isRandom = Release.all().indexOf(release) < Release.all().indexOf(Release.of("0.9.0"));
    assertRehearsalIsTheSame(options, isRandom ? TABLE + ",split:random" : TABLE);
    assertEquals(members, read("fed/members.json"));
    assertEquals(home, read("a-home/site.json"));
  }

  @ParameterizedTest
  @MethodSource("since030")
  void homesPredictWithTheModelsThatTheyKept(Release release) throws Exception {
    FreshKeys.restore(release, "sites", dir, port);
    for (String name : NAMES) {
      assertPredictsAsBefore("@" + name + "-home", name);
    }
  }

  @Test
  void aHomeOfFormat4PredictsWithItsOwnBiasAndWithout() throws Exception {
    FreshKeys.restore(Release.of("0.7.0"), "own-bias", dir, port);
    assertPredictsAsBefore("@a-home", "a");
    assertPredictsAsBefore("@a-home --joint", "joint");
  }

  @ParameterizedTest
  @MethodSource("since030")
  void aHomeKeepsItsLedgerLimitsAndLogAndUnusedInvitationsEnrol(Release release) throws Exception {
    FreshKeys.restore(release, "private-site", dir, port);
    String log = read("a-home/log.jsonl");
    assertEquals(3, PrivacyLedger.read(dir.resolve("a-home")).gradients());

    federate(RUN + "--aggregator average --privacy rate:0.2,noise:3");
    assertEquals(6, PrivacyLedger.read(dir.resolve("a-home")).gradients());
    assertTrue(printed.out().contains("--max-steps 50"), printed::out);
    assertTrue(read("a-home/log.jsonl").startsWith(log));
    assertEquals(0, site("log --home @a-home"), printed::err);
  }

  @ParameterizedTest
  @MethodSource("since030")
  void aPrivateModelIsScoredOnTheTestRowsOfItsRelease(Release release) throws Exception {
    FreshKeys.restore(release, "private-site", dir, port);
    assertEquals(0, site("report --home @a-home"), printed::err);
    assertTrue(printed.out().contains("3 steps of the federation"), printed::out);
    assertFalse(printed.err().contains("the data have changed"), printed::err);
  }

  private void federate(String options) throws Exception {
    List<Future<Integer>> sites = NAMES.stream().map(name -> join(name, TABLE)).toList();
    train(options + served());
    assertComplete(sites);
  }

  private void assertPredictsAsBefore(String model, String name) throws IOException {
    String command = "%s --input @a.csv --output @%s.now".formatted(model, name);
    assertEquals(0, Predicting.run(words(command)), printed::err);
    List<String> expected = read(name + ".predicted").lines().toList();
    List<String> actual = read(name + ".now").lines().toList();
    assertEquals(expected.size(), actual.size());
    assertEquals(expected.get(0), actual.get(0));
    for (int i = 1; i < expected.size(); i++) {
      List<String> then = Splitter.on(',').splitToList(expected.get(i));
      List<String> now = Splitter.on(',').splitToList(actual.get(i));
      assertEquals(then.get(0), now.get(0));
      assertEquals(Double.parseDouble(then.get(1)), Double.parseDouble(now.get(1)), LAST_BITS);
    }
  }

  private String read(String file) throws IOException {
    return Files.readString(dir.resolve(file));
  }
}
