package dev.garrison.core;

import java.util.Optional;
import java.util.regex.Pattern;

/** What to say when memory ran out: in which part of the machine, and what can be done about it. */
final class ExhaustedMemory {
  private static final long MIB = 1 << 20;

  private static final String OF_GPU =
      "memory ran out on the GPU: take fewer workers, a smaller model or a smaller batch-size, or keep the rows on the Java heap with GARRISON_ROWS=heap";

  /** How TensorFlow's allocator, its copies to a GPU and XLA say it, behind an operation's name. */
  private static final Pattern OF_TENSORFLOW =
      Pattern.compile(
          "OOM when allocating|Out of memory|failed to allocate memory|Dst tensor is not initialized");

  private static final Pattern OF_PROCESSOR =
      Pattern.compile("allocator (mkl)?cpu|memory allocating");

  private ExhaustedMemory() {}

  /** In words, if memory ran out in a failure or in one of its causes. */
  static Optional<String> behind(Throwable failure) {
    Optional<String> found = Optional.empty();
    for (Throwable e = failure; e != null; e = e.getCause()) {
      String words = String.valueOf(e.getMessage());
      if (e instanceof OutOfMemoryError) {
        found = Optional.of(remedy(words));
      } else if (words.startsWith("OOM when allocating")) {
        found = Optional.of(words.contains("GPU") ? OF_GPU : remedy("TensorFlow"));
      } else if (e.getClass().getName().startsWith("org.tensorflow.")
          && OF_TENSORFLOW.matcher(words).find()) {
        found = Optional.of(OF_PROCESSOR.matcher(words).find() ? remedy("TensorFlow") : OF_GPU);
      }
    }
    return found;
  }

  /** The JVM has one type for everything that can run out, and tells by words which it was. */
  private static String remedy(String words) {
    if (words.contains("native thread")) {
      return "the system allows no more threads: raise its limit of processes (ulimit -u), or free"
          + " memory";
    }
    boolean heap =
        words.equals("null")
            || words.contains("heap")
            || words.contains("GC overhead")
            || words.contains("array size");
    long most = Runtime.getRuntime().maxMemory() / MIB;
    return heap
        ? "memory ran out: the Java heap may have %d MiB; allow more, like GARRISON_JAVA_OPTS=-Xmx%dm,"
                .formatted(most, 2 * most)
            + " or take fewer workers, a smaller model or a smaller batch-size"
        : "memory ran out outside of the Java heap (%s): take a smaller batch-size, a smaller model"
                .formatted(words)
            + " or a machine with more memory";
  }
}
