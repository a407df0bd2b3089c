package dev.garrison.runner.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.core.files.Durable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class MachineTest {
  @TempDir private Path folder;

  @Test
  void memoryIsReadFromWhatLinuxSays() throws IOException {
    Path file = folder.resolve("meminfo");
    Files.writeString(
        file,
        "MemTotal:       32000 kB\nMemAvailableNot: 1 kB\nMemAvailable:   24279 kB\nOdd: x\n");
    assertEquals(OptionalLong.of(24_279L * 1024), Machine.amount(file, "MemAvailable"));
    assertEquals(OptionalLong.empty(), Machine.amount(file, "Odd"));
    assertEquals(OptionalLong.empty(), Machine.amount(file, "VmHWM"));
    assertEquals(OptionalLong.empty(), Machine.amount(folder.resolve("none"), "MemTotal"));
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void thisMachineHasMemoryAndThisProcessNeedsSome() {
    assertTrue(Machine.availableMemory() > 0);
    long heap = Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
    assertTrue(
        Machine.peakMemory().orElseThrow() > heap / 2, "most of the heap in use is resident");
  }

  @Test
  void cachedFilesOfBothKindsOfControlGroupCountAsAvailable() throws IOException {
    Path member = Files.writeString(folder.resolve("cgroup"), "4:memory:/docker/a\n0::/job\n");
    assertEquals(0, Machine.pageCache(member, folder));
    Durable.write(
        folder.resolve("job/memory.stat"),
        "anon 900\nfile 80\nshmem 50\ninactive_file 20\nactive_file 10\n");
    assertEquals(30, Machine.pageCache(member, folder));
    Durable.write(
        folder.resolve("memory/memory.stat"),
        "inactive_file 1\ntotal_inactive_file 4\ntotal_active_file 3\n");
    assertEquals(7, Machine.pageCache(member, folder));
  }

  @Test
  void inactivePagesOfAMacCountAsAvailable() throws IOException {
    Path vmStat = folder.resolve("vm_stat");
    assertEquals(OptionalLong.empty(), Machine.availableOnMac(vmStat));
    Files.writeString(
        vmStat,
        """
        #!/bin/sh
        echo 'Mach Virtual Memory Statistics: (page size of 16384 bytes)
        Pages free:                                4000.
        Pages active:                            350000.
        Pages inactive:                          300000.
        Pages speculative:                          200.
        Pages wired down:                        120000.'
        """);
    assertTrue(vmStat.toFile().setExecutable(true));
    assertEquals(OptionalLong.of(304_200L * 16384), Machine.availableOnMac(vmStat));
    Files.writeString(vmStat, "#!/bin/sh\necho failed; exit 1\n");
    assertEquals(OptionalLong.empty(), Machine.availableOnMac(vmStat));
  }
}
