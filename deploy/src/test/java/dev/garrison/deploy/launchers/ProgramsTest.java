package dev.garrison.deploy.launchers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

class ProgramsTest {
  /** Prints more than a pipe holds. */
  private static final String NOISE = "printf '%0200000d\\n' 0";

  private static String answer(String script) throws IOException {
    return Programs.answer(new ProcessBuilder("sh", "-c", script).start(), "");
  }

  @Test
  void aLongAnswerArrivesWhole() throws IOException {
    String answer = answer(NOISE + " >&2; " + NOISE + "; echo end");
    assertEquals("0".repeat(200_000) + "\nend", answer);
  }

  @Test
  void aFailureGivesItsLastLineAfterMuchNoise() {
    IOException failure =
        assertThrows(IOException.class, () -> answer(NOISE + " >&2; echo denied >&2; exit 1"));
    assertEquals("denied", failure.getMessage());
  }

  @Test
  void anEndlessAnswerIsRefused() {
    IOException failure = assertThrows(IOException.class, () -> Programs.ask(List.of("yes")));
    assertEquals("its answer is longer than 1 MiB", failure.getMessage());
  }
}
