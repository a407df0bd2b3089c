package dev.garrison.runner.process;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.garrison.testing.OwnJvm;
import dev.garrison.testing.QuickCases;
import dev.garrison.testing.RunningProgram;
import java.lang.ref.Reference;
import java.lang.ref.WeakReference;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("gate")
class LevelMemoryTest {
  /** Takes too little of its heap for any collector to act, and ends with 0 after a collection. */
  static final class Litter extends ConsoleProgram {
    public static void main(String[] none) {
      WeakReference<Object> garbage = new WeakReference<>(new Object());
      byte[] rows = new byte[140 << 20];
      Instant limit = Instant.now().plusSeconds(120);
      try {
        while (!garbage.refersTo(null)) {
          if (Instant.now().isAfter(limit)) {
            System.exit(1);
          }
          LockSupport.parkNanos(Duration.ofMillis(20).toNanos());
        }
      } finally {
        Reference.reachabilityFence(rows);
      }
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"ActiveProcessorCount=1", "+UseParallelGC", "+UseG1GC", "+UseZGC", "+UseSerialGC"})
  @QuickCases({1, 2})
  void aChildCollectsItsGarbageLongBeforeItsHeapIsFull(String option) throws Exception {
    List<String> command = new ArrayList<>(ChildJvm.command(List.of(), Litter.class, List.of()));
    // It inherits the collector of the tests
    command.remove("-XX:+UseSerialGC");
    command.addAll(1, List.of("-XX:" + option, "-Xms2g", "-Xmx2g", OwnJvm.BRIEF));
    try (RunningProgram child = new RunningProgram(new ProcessBuilder(command))) {
      assertEquals(0, child.status(), child::text);
    }
  }
}
