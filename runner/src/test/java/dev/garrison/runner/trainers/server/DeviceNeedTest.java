package dev.garrison.runner.trainers.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.core.Reason;
import dev.garrison.core.UserException;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tensorflow.exceptions.TFResourceExhaustedException;

class DeviceNeedTest {
  private static final long GIB = 1L << 30;

  @Test
  void aRunFitsOrIsWarnedOfOrRefused() {
    DeviceNeed need = new DeviceNeed(4 * GIB, 2 * GIB);

    assertEquals(Optional.empty(), need.check(6 * GIB));
    String warning = need.check(5 * GIB).orElseThrow();
    assertTrue(warning.startsWith("this run may not fit into the device's memory"), warning);
    String refusal = assertThrows(UserException.class, () -> need.check(3 * GIB)).getMessage();
    assertTrue(
        refusal.contains("take 4.00 GiB, the rest about 2.00 GiB, and it has 3.00 GiB"), refusal);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{{function_node f}} OOM when allocating tensor with shape[9] on /device:GPU:0 by allocator GPU_0_bfc",
        "Out of memory while trying to allocate 44000000 bytes."
      })
  void runningOutOfItLaterHasARemedy(String words) {
    assertEquals(
        "memory ran out on the GPU: take fewer workers, a smaller model or a smaller batch-size, or keep the rows on the Java heap with GARRISON_ROWS=heap",
        Reason.of(new IllegalStateException(new TFResourceExhaustedException(words))));
  }
}
