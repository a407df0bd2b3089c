package dev.garrison.runner.process;

import com.google.common.collect.ImmutableList;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What decides how TensorFlow rounds on this machine. */
public final class Processor {
  private static final Pattern NAME = Pattern.compile("(?m)^(?:model name|CPU part)\\s*: (.*)$");
  private static final Pattern EXTENSIONS =
      Pattern.compile("\\b(avx2|avx512f|avx512_vnni|avx_vnni|amx_tile|sve)\\b");
  private static final ImmutableList<String> SWITCHES =
      ImmutableList.of("ONEDNN_MAX_CPU_ISA", "DNNL_MAX_CPU_ISA", "TF_ENABLE_ONEDNN_OPTS");

  private Processor() {}

  /**
   * The processor's name, its vector extensions, and the variables that restrict them, in one line.
   */
  public static String describe() {
    String core = firstCore();
    Matcher name = NAME.matcher(core);
    List<String> parts = new ArrayList<>();
    parts.add(name.find() ? name.group(1) : System.getProperty("os.arch"));
    EXTENSIONS.matcher(core).results().forEach(found -> parts.add(found.group()));
    SWITCHES.stream()
        .filter(System.getenv()::containsKey)
        .forEach(key -> parts.add(key + "=" + System.getenv(key)));
    return String.join(", ", parts);
  }

  private static String firstCore() {
    try (Stream<String> lines = Files.lines(Path.of("/proc/cpuinfo"))) {
      return lines.takeWhile(line -> !line.isEmpty()).collect(Collectors.joining("\n"));
    } catch (IOException | UncheckedIOException e) {
      // Only Linux has the file; the architecture then stands for the processor
      return "";
    }
  }
}
