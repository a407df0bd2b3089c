package dev.garrison.runner.pages;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import dev.garrison.experiments.Evaluation;
import dev.garrison.results.records.MetricsFile;
import dev.garrison.results.records.ProposalStats;
import dev.garrison.results.records.ProposalStatsFile;
import dev.garrison.results.records.StepMetrics;
import dev.garrison.results.suspects.Finding;
import dev.garrison.results.suspects.Suspects;
import dev.garrison.runner.outcome.Inequalities;
import dev.garrison.runner.stored.Identity;
import dev.garrison.sites.federation.SitesFile;
import dev.garrison.sites.federation.Tenure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SuspectsSectionTest {
  @TempDir private Path folder;

  private static Tenure site(String name, int seat, long from, double accuracy) {
    return new Tenure(
        name,
        name,
        seat,
        from,
        OptionalLong.empty(),
        true,
        500,
        Optional.of(new Tenure.Scores(40, new Evaluation(0.5, OptionalDouble.of(accuracy)))));
  }

  /**
   * Seat 0 changes hands within a window, and seat 3 falls silent, which explains its low score.
   */
  @BeforeEach
  void writeRun() throws IOException {
    SitesFile.JSON.write(
        folder.resolve(SitesFile.NAME),
        new SitesFile(
            List.of(
                site("<liar>", 0, 0, 0.8).ended(11),
                site("heir", 0, 11, 0.8),
                site("plain", 1, 0, 0.8),
                site("hurt", 2, 0, 0.5),
                site("frozen", 3, 0, 0.5)),
            List.of(),
            List.of()));
    Files.writeString(folder.resolve("workers.csv"), "worker,on_time\n0,40\n1,40\n2,40\n3,15\n");
    ProposalStatsFile stats = new ProposalStatsFile(folder, 0);
    ImmutableList<Integer> nobody = ImmutableList.of();
    try (MetricsFile metrics = new MetricsFile(folder.resolve("metrics.csv"), 0)) {
      for (int step = 1; step <= 40; step++) {
        int present = step <= 15 ? 4 : 3;
        metrics.append(
            new StepMetrics(
                step,
                0,
                1,
                1,
                1,
                0,
                0,
                0,
                0,
                0,
                present,
                nobody,
                present == 4 ? nobody : ImmutableList.of(3),
                nobody,
                nobody,
                false,
                0,
                0,
                ""));
        for (int seat = 0; seat < present; seat++) {
          float norm = seat == 0 && step <= 11 ? 100 : 1;
          stats.add(new ProposalStats(seat, step, step, 1, 0, 1, norm, norm, 1, norm, 0.5f, 1, 1));
        }
        if (step == 11) {
          stats.endRow(0);
        }
      }
    }
    stats.write();
  }

  /** The simulation's list names an innocent seat, and must not matter. */
  private SuspectsSection section() throws IOException {
    Identity identity = Identity.parse("{\"byzantine-ids\": [1]}");
    return new SuspectsSection(
        Suspects.read(
                folder,
                Optional.empty(),
                List.of(),
                Inequalities.of(identity),
                true,
                Map.of(),
                Map.of())
            .orElseThrow(),
        folder,
        identity);
  }

  @Test
  void eachSiteAnswersForItsOwnSteps() throws IOException {
    assertEquals(
        List.of(
            "Site <liar> (revoked) is opposed or oversized: proposals up to 100 times as long as the median worker's (by gradient norm) within steps 1 to 11.",
            "Site hurt is unusual: the model's accuracy on its data is 0.500 (median site: 0.800).",
            "Site frozen is absent: missing at 25 of 40 steps; missing ever since step 16."),
        section().lines());
  }

  @Test
  void thePageSaysWhatEachOfItsLabelsMeansAndWhatToDo() throws IOException {
    Html page = new Html("");
    section().findings(page);
    String html = page.toString();
    for (String advice :
        List.of("Opposed or oversized means", "garrison site revoke", "An absent site missed")) {
      assertTrue(html.contains(advice), advice);
    }
    assertFalse(html.contains("Defective means"), html);
    assertEquals("23,600", Finding.number(23_578.9));
  }

  @Test
  void namesStayTextInThePageAndItsFigure() throws IOException {
    Html page = new Html("");
    section().headline(page);
    section().findings(page);
    section().figure(page);
    section().tables(page);
    String html = page.toString();
    assertTrue(html.contains("1 of 5 sites looks faulty; 1 is unusual; 1 is absent."), html);
    assertTrue(html.contains("The worst site is hurt"), html);
    String svg =
        new String(
            Base64.getDecoder().decode(html.replaceAll("(?s).*base64,([^\"]*).*", "$1")), UTF_8);
    assertTrue(svg.contains("&lt;liar&gt;"), svg);
    assertFalse((html + svg).contains("<liar>"));
  }
}
