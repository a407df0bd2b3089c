package dev.garrison.runner.diagnostics;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.garrison.runner.trainers.PhaseTimes;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SlowDefenceNoticeTest {
  private static final long SECOND = 1_000_000_000;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          4  | 4  | 100 | 4: the defence takes 80% of this run's time, 4.000 s a step
          49 | 49 | 100 | 1: the defence takes 98% of this run's time, 49.000 s a step
          20 | 2  | 100 | ''
          4  | 4  | 10  | ''
          """)
  void comesOnceIfTheDefenceDominatesALongRun(long first, long later, long steps, String expected) {
    SlowDefenceNotice notice = new SlowDefenceNotice();
    StringBuilder said = new StringBuilder();
    for (long step = 1; step <= steps; step++) {
      long defence = (step == 1 ? first : later) * SECOND;
      String prefix = step + ": ";
      notice
          .after(new PhaseTimes(SECOND, 0, defence, 0, 0, SECOND + defence), steps - step)
          .ifPresent(text -> said.append(prefix).append(text, 0, text.indexOf(';')));
    }
    assertEquals(expected, said.toString());
  }
}
