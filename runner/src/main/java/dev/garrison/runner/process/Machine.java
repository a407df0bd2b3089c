package dev.garrison.runner.process;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.primitives.Longs;
import com.sun.management.OperatingSystemMXBean;
import java.io.IOException;
import java.io.InputStream;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.logging.log4j.LogManager;

/** Tells how much memory is available, and how much this process uses. */
public final class Machine {
  private static final Pattern AMOUNT = Pattern.compile("\\s*(\\d+) kB");
  private static final long KIB = 1024;

  static final Path VM_STAT = Path.of("/usr/bin/vm_stat");

  private static final Pattern PAGE_SIZE = Pattern.compile("page size of (\\d+) bytes");
  private static final Pattern AVAILABLE_PAGES =
      Pattern.compile("(?m)^Pages (?:free|inactive|speculative): +(\\d+)");

  private Machine() {}

  /** Bytes that new processes can use without swapping and within a container's limit. */
  public static long availableMemory() {
    OperatingSystemMXBean system = ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
    Path linux = Path.of("/proc/meminfo");
    OptionalLong available = amount(linux, "MemAvailable");
    OptionalLong total = amount(linux, "MemTotal");
    if (available.isEmpty() || total.isEmpty()) {
      return availableOnMac(VM_STAT).orElseGet(system::getFreeMemorySize);
    }
    long limit = system.getTotalMemorySize();
    if (limit >= total.getAsLong()) {
      return available.getAsLong();
    }
    long cache = pageCache(Path.of("/proc/self/cgroup"), Path.of("/sys/fs/cgroup"));
    return Longs.min(available.getAsLong(), limit, system.getFreeMemorySize() + cache);
  }

  /** Bytes of cached files, which a control group counts as used but gives up on demand. */
  static long pageCache(Path membership, Path mount) {
    boolean v1 = Files.exists(mount.resolve("memory/memory.stat"));
    Path root = v1 ? mount.resolve("memory") : mount;
    // A container may see its own group as the root
    Path group =
        lines(membership).stream()
            .map(line -> line.split(":", 3))
            .filter(fields -> fields.length == 3 && fields[1].equals(v1 ? "memory" : ""))
            .map(fields -> Path.of(root + fields[2]))
            .filter(Files::isDirectory)
            .findFirst()
            .orElse(root);
    return lines(group.resolve("memory.stat")).stream()
        .filter(line -> line.matches((v1 ? "total_" : "") + "(in)?active_file \\d+"))
        .mapToLong(line -> Long.parseLong(line.substring(line.indexOf(' ') + 1)))
        .sum();
  }

  /** The peak memory of this process in bytes, including native memory; empty if unknown. */
  public static OptionalLong peakMemory() {
    return amount(Path.of("/proc/self/status"), "VmHWM");
  }

  /** The current memory of this process in bytes, including native memory; empty if unknown. */
  public static OptionalLong memory() {
    return amount(Path.of("/proc/self/status"), "VmRSS");
  }

  /** Reads an amount in bytes from a line like {@code MemAvailable: 24279444 kB}. */
  static OptionalLong amount(Path file, String name) {
    for (String line : lines(file)) {
      Matcher amount = AMOUNT.matcher(line);
      if (line.startsWith(name + ":") && amount.find(name.length() + 1)) {
        return OptionalLong.of(KIB * Long.parseLong(amount.group(1)));
      }
    }
    return OptionalLong.empty();
  }

  private static List<String> lines(Path file) {
    try {
      return Files.readAllLines(file);
    } catch (IOException e) {
      // Not Linux: the file does not exist
      return List.of();
    }
  }

  /**
   * Asks macOS how many bytes are available. The JVM counts only free pages, of which a Mac has
   * few, since it keeps inactive pages until they are needed.
   *
   * @return empty if the program is missing or does not report them
   */
  static OptionalLong availableOnMac(Path vmStat) {
    if (!Files.isExecutable(vmStat)) {
      return OptionalLong.empty();
    }
    try (InputStream output =
        new ProcessBuilder(vmStat.toString()).redirectErrorStream(true).start().getInputStream()) {
      return parseVmStat(new String(output.readAllBytes(), UTF_8));
    } catch (IOException e) {
      LogManager.getLogger().info("only free memory counts as available: {}", e.getMessage());
      return OptionalLong.empty();
    }
  }

  private static OptionalLong parseVmStat(String report) {
    Matcher pageSize = PAGE_SIZE.matcher(report);
    if (!pageSize.find()) {
      return OptionalLong.empty();
    }
    return AVAILABLE_PAGES
        .matcher(report)
        .results()
        .mapToLong(pages -> Long.parseLong(pages.group(1)) * Long.parseLong(pageSize.group(1)))
        .reduce(Long::sum);
  }
}
