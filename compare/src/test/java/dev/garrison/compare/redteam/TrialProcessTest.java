package dev.garrison.compare.redteam;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.garrison.testing.ExitHandler;
import dev.garrison.testing.OwnJvm;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("process")
class TrialProcessTest {
  /** Never finishes its work. */
  static final class Busy {
    private Busy() {}

    public static void main(String[] args) throws Throwable {
      ExitHandler.install();
      TrialProcess.work(
          args,
          "a test",
          _ -> {
            while (true) {
              LockSupport.park();
            }
          });
    }
  }

  @Test
  void theEndOfInputDestroysNothingThatTensorFlowStillUses() throws Exception {
    Process process = OwnJvm.brief(Busy.class, "work", "list").start();
    try {
      process.getOutputStream().close();
      assertEquals(0, process.waitFor());
    } finally {
      process.destroyForcibly();
    }
  }
}
