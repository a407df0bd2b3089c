package dev.garrison.core.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.garrison.core.ExitStatus;
import dev.garrison.core.UserException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ProgramTest {
  private final PrintStream real = System.err;
  private final ByteArrayOutputStream err = new ByteArrayOutputStream();

  private static final class Diverged extends RuntimeException implements ExitStatus {
    private static final long serialVersionUID = 1L;

    Diverged() {
      super("the model diverged");
    }

    @Override
    public int status() {
      return 3;
    }
  }

  @AfterEach
  void restore() {
    System.setErr(real);
  }

  private void assertEnds(int status, String said, Program.Body<RuntimeException> body) {
    err.reset();
    System.setErr(new PrintStream(err, true, UTF_8));
    assertEquals(status, Program.run(body));
    assertEquals(said, err.toString(UTF_8));
  }

  @Test
  void whatGoesWrongIsOneLineAndAStatus() {
    assertEnds(7, "", () -> 7);
    assertEnds(
        2,
        "error: --seed: missing\n",
        () -> {
          throw UserException.option("seed", "missing");
        });
    assertEnds(
        1,
        "error: No space left on device\n",
        () -> {
          throw new IOException("No space left on device");
        });
    assertEnds(
        3,
        "error: the model diverged\n",
        () -> {
          throw new Diverged();
        });
  }

  @Test
  void anInterruptionIsTheCallersToDealWith() {
    assertThrows(
        InterruptedException.class,
        () ->
            Program.<InterruptedException>run(() -> {
              throw new InterruptedException();
            }));
  }
}
