package dev.garrison.runner.pages;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.cluster.wire.proto.Evaluated;
import dev.garrison.sites.federation.SiteScores;
import dev.garrison.sites.federation.SiteStatus;
import dev.garrison.sites.federation.SitesFile;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SiteStatusSectionTest {
  @Test
  void storedScoresAndNotesReachThePageAsText() {
    Optional<SiteScores> scores =
        SiteScores.of(
            Evaluated.newBuilder()
                .setStep(7)
                .setLossWithheld(true)
                .putMetrics("dice", 0.25)
                .putMetrics("far", -1e308)
                .build());
    List<SiteStatus> sites =
        List.of(
            new SiteStatus("judge", "1", true, "", scores, ""),
            new SiteStatus("gone", "2", false, "it has left: <img src=x>", Optional.empty(), ""));
    String text = SitesFile.JSON.text(new SitesFile(List.of(), List.of(), sites));
    List<SiteStatus> stored = SitesFile.JSON.parse(Path.of(SitesFile.NAME), text).statuses();
    assertEquals(sites, stored);
    Html page = new Html("run");
    new SiteStatusSection(stored).tables(page);
    String html = page.toString();
    assertTrue(
        html.contains(
            "judge (only evaluates)</th><td>7</td><td></td><td></td><td>0.2500</td><td>-1.000e+308</td>"),
        html);
    assertTrue(html.contains("it has left: &lt;img src=x&gt;"), html);
  }
}
