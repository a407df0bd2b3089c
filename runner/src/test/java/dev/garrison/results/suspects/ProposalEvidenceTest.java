package dev.garrison.results.suspects;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.collect.ListMultimap;
import dev.garrison.results.records.ProposalStats;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ProposalEvidenceTest {
  private final List<ProposalStats> rows = new ArrayList<>();

  /** Adds windows of eight steps, in which worker 0 differs from four others. */
  private void windows(int count, float othersNorm, float norm, float cosine, float influence) {
    for (int k = 0; k < count; k++) {
      long first = 8L * rows.size() / 5 + 1;
      rows.add(
          new ProposalStats(
              0,
              first,
              first + 7,
              8,
              0,
              8,
              norm,
              norm,
              othersNorm,
              norm,
              cosine,
              influence,
              influence));
      for (int id = 1; id < 5; id++) {
        rows.add(
            new ProposalStats(
                id,
                first,
                first + 7,
                8,
                0,
                8,
                othersNorm,
                othersNorm,
                othersNorm,
                othersNorm,
                0.8f,
                1,
                1));
      }
    }
  }

  private void assertFinds(Concern concern, String evidence) {
    ListMultimap<Integer, Finding> found = MeasuredRun.findings(rows);
    assertEquals(Set.of(0), found.keySet());
    assertEquals(concern, found.get(0).get(0).concern());
    assertEquals(evidence, found.get(0).get(0).evidence());
  }

  @Test
  void oneWindowOfLongProposalsIsEnough() {
    windows(10, 1, 1, 0.8f, 1);
    windows(1, 1, 10, 0.8f, 1);
    windows(10, 1, 1, 0.8f, 1);
    assertFinds(
        Concern.OPPOSED_OR_OVERSIZED,
        "proposals up to 10.0 times as long as the median worker's (by gradient norm) within steps 81 to 88");
  }

  @Test
  void aFindingSaysIfItEndsOnlyBecauseNoLaterStepWasMeasured() {
    windows(1, 1, 10, 0.8f, 1);
    assertEquals("within steps 1 to 8 (the last one measured)", stepsOfFinding(12));
    assertEquals("within steps 1 to 8", stepsOfFinding(8));
    windows(1, 1, 1, 0.8f, 1);
    assertEquals("within steps 1 to 8", stepsOfFinding(20));
  }

  private String stepsOfFinding(int steps) {
    String evidence =
        new ProposalEvidence(rows, steps, new Inequality(false, false, false))
            .about(rows.stream().filter(row -> row.worker() == 0).toList())
            .getFirst()
            .evidence();
    return evidence.substring(evidence.indexOf("within"));
  }

  @Test
  void aMirroredGradientIsOpposed() {
    windows(2, 1, 1, -0.8f, 1);
    windows(8, 0.1f, 0.1f, 0, 1);
    assertFinds(
        Concern.OPPOSED_OR_OVERSIZED,
        "a cosine of -0.80 to the aggregate (median worker: 0.80) within steps 1 to 16");
  }

  @Test
  void dataThatTheModelNeglectsAreOnlyUnusual() {
    windows(2, 1, 1, -0.8f, 1);
    windows(8, 0.01f, 2, -0.8f, 1);
    assertFinds(
        Concern.UNUSUAL,
        "a cosine of -0.80 to the aggregate (median worker: 0.80) within steps 1 to 80");
  }

  @Test
  void aLateLossOfInfluenceIsFound() {
    windows(24, 1, 1, 0.8f, 1.2f);
    windows(8, 1, 1, 0.8f, 0);
    assertFinds(
        Concern.UNUSUAL,
        "0% of an average influence under the defence (median worker: 100%) within steps 193 to 256");
  }

  @Test
  void aShortLossOfInfluenceMayBeChance() {
    windows(1, 1, 1, 0.8f, 0);
    assertEquals(Set.of(), MeasuredRun.findings(rows).keySet());
  }

  @Test
  void ofTwoWorkersNeitherIsAccused() {
    windows(5, 1, 100, -1, 0);
    rows.removeIf(row -> row.worker() > 1);
    assertEquals(Set.of(), MeasuredRun.findings(rows).keySet());
  }

  @Test
  void aNormThatCreepsUpIsOnlyUnusual() {
    windows(1, 1, 2, 0, 1);
    windows(1, 0.5f, 6, 0, 1);
    windows(2, 0.25f, 10, 0, 1);
    assertFinds(
        Concern.UNUSUAL,
        "14.0 times as far from the aggregate as the median worker within steps 1 to 32");
  }
}
