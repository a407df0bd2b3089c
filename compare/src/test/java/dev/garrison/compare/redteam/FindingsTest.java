package dev.garrison.compare.redteam;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class FindingsTest {
  private static Findings findings(double require, Trial... trials) {
    List<String> attacks = List.of("none", "little,z:1", "zero");
    return Trials.findings(
        Row.of(attacks, List.of(trials)), ImmutableList.of(1L, 2L), 6, require, Targets.NONE);
  }

  @Test
  void theHeadlineTheControlsAndTheResultNameTheAttackWithTheWorstMean() {
    Findings findings =
        findings(
            0,
            Trials.of("none", 1, 0.2),
            Trials.of("none", 2, 1),
            Trials.of("little,z:1", 1, 0.9),
            Trials.of("little,z:1", 2, 0.3),
            Trials.of("zero", 1, 0.49),
            Trials.of("zero", 2, 0.5));
    assertEquals(new TrialKey("zero", 1), findings.worst().key());
    assertEquals(List.of("none", "zero"), findings.compared().stream().map(Row::attack).toList());
  }

  @Test
  void theRequirementJudgesSingleRuns() {
    Findings findings =
        findings(
            0.5,
            Trials.of("none", 1, 0.9),
            Trials.of("little,z:1", 1, 0.9),
            Trials.of("little,z:1", 2, 0.3),
            Trials.of("zero", 1, 0.49),
            Trials.of("zero", 2, 0.5));
    assertEquals(Optional.of("little,z:1 0.3000; zero 0.4900"), findings.below());
    assertEquals(5, findings.done());
    assertFalse(findings.isComplete());
  }

  @Test
  void ofEqualOnesAnAttackIsTheWorst() {
    Findings findings = findings(0.9, Trials.of("none", 1, 0.9), Trials.of("zero", 1, 0.9));
    assertEquals("zero", findings.worst().key().attack());
    assertTrue(findings.below().isEmpty(), "what is required is enough");
  }
}
