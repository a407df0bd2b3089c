package dev.garrison.tools.privacy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.base.Splitter;
import dev.garrison.experiments.privacy.PrivacyBudget;
import dev.garrison.experiments.privacy.PrivacyLedger;
import dev.garrison.experiments.privacy.SampledGaussian;
import dev.garrison.testing.Outcome;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PrivacyCommandTest {
  @TempDir Path home;

  private Outcome run(String line) {
    return Outcome.of(() ->
        PrivacyCommand.run(
            Splitter.on(' ')
                .splitToStream(line)
                .map(word -> word.replace("HOME", home.toString()))
                .toArray(String[]::new)));
  }

  @Test
  void solvesForWhatIsLeftOut() {
    assertEquals(
        "epsilon=2.9505 delta=1e-5\n",
        run("--rate 0.05 --noise 1.75 --steps 400 --delta 1e-5").out());
    assertEquals("noise=1.75 delta=1e-5\n", run("--rate 0.05 --epsilon 2.9506 --steps 400").out());
    assertEquals("steps=400 delta=1e-5\n", run("--rate 0.05 --epsilon 2.9506 --noise 1.75").out());
  }

  @Test
  void readsALedgerThatIsInUse() {
    try (PrivacyLedger ledger =
        PrivacyLedger.create(home, PrivacyBudget.parse("epsilon:2.9506,delta:1e-5"))) {
      assertEquals("epsilon=0 delta=1e-5 steps=0", run("--home HOME").lastLine());
      assertTrue(ledger.charge(new SampledGaussian(0.05, 1.75), 100));
      String out = run("--home HOME").out();
      assertTrue(out.startsWith("25.0% of the privacy budget epsilon:2.9506,delta:1e-5"), out);
      assertTrue(out.endsWith("steps=100 steps-left=300 rate=0.05 noise=1.75\n"), out);
      assertTrue(run("--home HOME --rate 1 --noise 0.5").out().contains("steps-left=0 "));
      assertEquals(2, run("--home HOME --rate 1").status());
    }
  }

  @ParameterizedTest
  @CsvSource({
    "--rate 0.05, two of",
    "--rate 1 --noise 1 --steps 1 --epsilon 1, two of",
    "--rate 5 --noise 1 --steps 1, --rate: expected a number from 1e-6 to 1",
    "--rate 1 --noise 0 --steps 1, --noise",
    "--rate 1 --noise 1 --steps 0, --steps",
    "--rate 1 --noise 1 --steps 1 --delta 1e5, --delta",
    "--rate 1 --epsilon 0.01 --steps 1000000, no noise up to 10000",
    "--home HOME, has no privacy ledger",
    "--home HOME/none, home folder",
    "--home HOME --delta 1e-6, does not go with --home"
  })
  void mistakesGetOneLine(String line, String said) {
    Outcome outcome = run(line);
    assertEquals(2, outcome.status());
    assertEquals(1, outcome.err().lines().count());
    assertTrue(outcome.err().contains(said), outcome.err());
  }
}
