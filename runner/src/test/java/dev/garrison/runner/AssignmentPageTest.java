package dev.garrison.runner;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.runner.scenarios.Runs;
import dev.garrison.testing.Outcome;
import org.junit.jupiter.api.Test;

class AssignmentPageTest {
  @Test
  void tellsWhoComputesWhatAndWhatColludersOwn() {
    Outcome outcome =
        Runs.run("--describe-assignment", "--assignment=groups,size:3", "--nb-workers=45");
    assertEquals(0, outcome.status(), outcome.err());
    String page = outcome.out();
    assertTrue(
        page.startsWith(
            "groups,size:3: 45 workers, 15 batches a step, 1 of them per worker, 3 copies of each\n"
                + "  worker 0: 0\n"),
        page);
    // The paper's case: 2 groups at worst, 0.4334 expected
    assertTrue(
        page.contains("\n        5                 2    13 %      0.433  0 1 2 3 4\n"), page);
  }

  @Test
  void needsAnAssignmentAndWorkers() {
    assertEquals(2, Runs.run("--describe-assignment", "--assignment=groups").status());
    Outcome wrong = Runs.run("--describe-assignment", "--assignment=groups", "--nb-workers=10");
    assertEquals(
        "error: --assignment: groups: needs a multiple of 3 workers, got 10; 9 or 12 would do\n",
        wrong.err());
  }
}
