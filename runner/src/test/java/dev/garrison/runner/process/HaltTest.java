package dev.garrison.runner.process;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.garrison.testing.ExitHandler;
import dev.garrison.testing.OwnJvm;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("gate")
@Tag("process")
class HaltTest {
  /** Signals itself until it has ended. */
  static final class Insisting {
    private Insisting() {}

    public static void main(String[] words) throws Throwable {
      ExitHandler.install();
      EndSignals.handle(_ -> sun.misc.Signal.raise(new sun.misc.Signal("TERM")));
      sun.misc.Signal.raise(new sun.misc.Signal("TERM"));
      System.in.transferTo(System.err);
    }
  }

  @Test
  void aSecondSignalDestroysNothingThatTensorFlowStillUses() throws Exception {
    Process process = OwnJvm.brief(Insisting.class).start();
    try {
      assertEquals(143, process.waitFor());
    } finally {
      process.destroyForcibly();
    }
  }
}
