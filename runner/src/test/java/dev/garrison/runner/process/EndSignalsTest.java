package dev.garrison.runner.process;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EndSignalsTest {
  private static final long SECOND = 1_000_000_000L;

  private final List<String> done = new ArrayList<>();
  private long now = Long.MAX_VALUE - SECOND / 2;
  private final EndSignals signals =
      new EndSignals(status -> done.add("wish"), () -> now, status -> done.add("halt " + status));

  @ParameterizedTest
  @CsvSource({"TERM, 15, 143", "HUP, 1, 129", "INT, 2, 130"})
  void aSecondOneEndsTheProcessAtOnce(String name, int number, int status) {
    signals.came("TERM", 15);
    now += 2 * SECOND;
    signals.came(name, number);

    assertEquals(List.of("wish", "halt " + status), done);
  }

  /** {@code timeout} sends SIGTERM to its child, and again to the child's group. */
  @Test
  void whatComesTwiceAtOnceIsOneWish() {
    signals.came("TERM", 15);
    now += SECOND / 1000;
    signals.came("TERM", 15);

    assertEquals(List.of("wish", "wish"), done);
  }

  @Test
  void aPersonWhoPressesTwiceMeansIt() {
    signals.came("INT", 2);
    signals.came("INT", 2);

    assertEquals(List.of("wish", "halt 130"), done);
  }
}
