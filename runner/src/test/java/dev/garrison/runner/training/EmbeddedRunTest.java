package dev.garrison.runner.training;

import static dev.garrison.runner.training.OwnRows.settings;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.runner.config.RunConfigBuilder;
import dev.garrison.runner.weights.StoredModel;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** How a run behaves towards the application around it. */
class EmbeddedRunTest {
  @TempDir private Path folder;

  @Test
  void anInterruptSavesTheRunAndCancelsTheCall() {
    Thread caller = Thread.currentThread();
    AtomicLong reported = new AtomicLong();
    RunObserver interrupting =
        new RunObserver() {
          @Override
          public void scored(long step, Map<String, Double> scores) {
            reported.set(step);
            if (step > 0) {
              caller.interrupt();
            }
          }
        };
    RunConfigBuilder endless =
        settings().data(new OwnRows(60, 1).data()).steps(0).evaluateEvery(5).runDir(folder);
    try {
      assertNull(
          assertThrows(CancellationException.class, () -> Training.fit(endless, interrupting))
              .getCause());
    } finally {
      assertTrue(Thread.interrupted());
    }
    assertEquals(reported.get(), StoredModel.read(folder, 1).step().orElseThrow());
  }

  @Test
  void aQuietRunPrintsNothing() {
    PrintStream original = System.out;
    ByteArrayOutputStream printed = new ByteArrayOutputStream();
    System.setOut(new PrintStream(printed, true, UTF_8));
    try {
      Training.run(settings().experiment("linreg").steps(1).build());
    } finally {
      System.setOut(original);
    }
    assertEquals("", printed.toString(UTF_8));
  }
}
