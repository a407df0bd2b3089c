package dev.garrison.release;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.sun.management.HotSpotDiagnosticMXBean;
import dev.garrison.testing.Outcome;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/** Checks that the settings of {@code .ci/processors} reach the tests and their programs. */
@Tag("process")
@EnabledIfSystemProperty(named = "garrison.test.processor", matches = ".+")
class ImitatedProcessorIT {
  private static final String OPTIONS = "-XX:UseAVX=%s -XX:ActiveProcessorCount=%s";
  private final String asked = System.getProperty("garrison.test.processor");

  @Test
  void thisJvmHasTheSettings() {
    HotSpotDiagnosticMXBean jvm =
        ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
    assertEquals(
        asked,
        OPTIONS.formatted(
            jvm.getVMOption("UseAVX").getValue(), Runtime.getRuntime().availableProcessors()));
  }

  @Test
  void aLaunchedRunAndItsOneDnnHaveThem(@TempDir Path folder) throws Exception {
    Outcome run =
        new Desk(folder)
            .run(
                0,
                "GARRISON_JAVA_OPTS+=' -XX:+PrintFlagsFinal' ONEDNN_VERBOSE=1 garrison train"
                    + " --model mlp --aggregator average --nb-workers 1 --max-step 1"
                    + " --checkpoint-dir -");
    assertEquals(asked, OPTIONS.formatted(flag(run, "UseAVX"), flag(run, "ActiveProcessorCount")));
    List<String> instructions = Desk.all(",isa:Intel (.*)", run.out());
    assertFalse(instructions.isEmpty(), "oneDNN did not name its instructions");
    assertEquals(System.getenv("ONEDNN_MAX_CPU_ISA"), instructions.get(0).replace(".", ""));
  }

  private static String flag(Outcome run, String name) {
    return Desk.all(" " + name + " += (\\d+)", run.out()).get(0);
  }
}
