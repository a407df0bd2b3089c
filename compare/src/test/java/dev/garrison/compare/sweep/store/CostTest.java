package dev.garrison.compare.sweep.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.garrison.core.OptionValues;
import dev.garrison.runner.config.Cadence;
import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CostTest {
  @TempDir private Path folder;

  private Cadence evaluationsOfTrial(int delta) {
    return Cost.trial(options(delta), folder).evaluation();
  }

  private static OptionValues options(int delta) {
    return OptionValues.none()
        .with("experiment", "blobs")
        .with("aggregator", "average")
        .with("nb-workers", 3)
        .with("evaluation-delta", delta)
        .with("evaluation-period", -1);
  }

  @Test
  void aTrialEvaluatesAtItsEndsAlone() {
    assertEquals(Integer.MAX_VALUE, evaluationsOfTrial(5).delta());
  }

  /** Without a server, they would take every node's model through nearly all examples. */
  @Test
  void aTrialMakesNoEvaluationsThatItsRunDoesNot() {
    assertFalse(evaluationsOfTrial(-1).isEnabled());
  }

  @Test
  void aTrialDoesNotEvaluateAtEveryEpoch() {
    OptionValues options =
        options(-1).without(Set.of("evaluation-delta")).with("evaluation-epoch", 1);
    assertEquals(Integer.MAX_VALUE, Cost.trial(options, folder).evaluation().delta());
  }
}
