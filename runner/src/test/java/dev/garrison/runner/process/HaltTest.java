package dev.garrison.runner.process;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.garrison.testing.ExitHandler;
import dev.garrison.testing.OwnJvm;
import java.io.BufferedReader;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("gate")
@Tag("process")
class HaltTest {
  /** Prints a line whenever it is ready for another signal. */
  static final class Stubborn {
    private Stubborn() {}

    public static void main(String[] args) throws Throwable {
      ExitHandler.install();
      EndSignals.handle(_ -> System.out.println("asked"));
      System.out.println("ready");
      System.in.transferTo(System.err);
    }
  }

  @Test
  void aSecondSignalDestroysNothingThatTensorFlowStillUses() throws Exception {
    Process process = OwnJvm.brief(Stubborn.class).start();
    try (BufferedReader lines = process.inputReader(UTF_8)) {
      while (lines.readLine() != null) {
        process.toHandle().destroy();
      }
      assertEquals(143, process.waitFor());
    } finally {
      process.destroyForcibly();
    }
  }
}
