package dev.garrison.runner.optimizers;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.garrison.testing.Outcome;
import dev.garrison.testing.OwnJvm;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("process")
@Tag("long")
class ServerThreadsTest {
  @Test
  void givesTheSameBitsForEveryNumberOfThreads() throws Exception {
    // In processes of their own: the first session of a process decides for all.
    String expected = output(1);
    assertEquals(10, expected.lines().count(), expected);
    assertEquals(expected, output(4));
  }

  private static String output(int threads) throws Exception {
    Outcome outcome = Outcome.of(OwnJvm.of(ServerThreads.class, Integer.toString(threads)));
    assertEquals(0, outcome.status(), outcome.err());
    return outcome.out();
  }
}
