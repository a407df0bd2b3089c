package dev.garrison.runner.process;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.logging.log4j.LogManager;

/**
 * Asks macOS how much memory is available. The JVM counts only free pages, of which a Mac has few,
 * since it keeps inactive pages until they are needed.
 */
final class MacMemory {
  static final Path VM_STAT = Path.of("/usr/bin/vm_stat");

  private static final Pattern PAGE_SIZE = Pattern.compile("page size of (\\d+) bytes");
  private static final Pattern AVAILABLE_PAGES =
      Pattern.compile("(?m)^Pages (?:free|inactive|speculative): +(\\d+)");

  private MacMemory() {}

  /** Returns the available bytes, or empty if the program is missing or does not report them. */
  static OptionalLong available(Path vmStat) {
    if (!Files.isExecutable(vmStat)) {
      return OptionalLong.empty();
    }
    try (InputStream output =
        new ProcessBuilder(vmStat.toString()).redirectErrorStream(true).start().getInputStream()) {
      return parse(new String(output.readAllBytes(), UTF_8));
    } catch (IOException e) {
      LogManager.getLogger().warn("only free memory counts as available: {}", e.getMessage());
      return OptionalLong.empty();
    }
  }

  private static OptionalLong parse(String report) {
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
