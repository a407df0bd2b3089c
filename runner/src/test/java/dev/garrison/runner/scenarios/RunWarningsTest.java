package dev.garrison.runner.scenarios;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.garrison.testing.Outcome;
import org.junit.jupiter.api.Test;

class RunWarningsTest {
  private static Outcome run(String... more) {
    String[] words = {
      "--experiment=linreg",
      "--aggregator=centered-clipping,tau:0.5",
      "--nb-workers=3",
      "--max-step=1",
      "--checkpoint-dir=-"
    };
    String[] all = new String[words.length + more.length];
    System.arraycopy(words, 0, all, 0, words.length);
    System.arraycopy(more, 0, all, words.length, more.length);
    return Runs.run(all);
  }

  @Test
  void aLengthChosenForGradientsIsPointedOutWhereWorkersSendSomethingElse() {
    Outcome local =
        run("--local-steps=4", "--local-learning-rate=fixed", "--pre-aggregators=clipping");
    assertEquals(
        1,
        local
            .err()
            .lines()
            .filter(
                line ->
                    line.contains(
                        "centered-clipping,tau:0.5 is a length: with --local-steps a proposal is"
                            + " about as long as 4 gradients times --local-learning-rate"))
            .count(),
        local.err());
    assertFalse(local.err().contains("clipping,threshold"), local.err());
    assertFalse(run().err().contains("is a length"));
  }
}
