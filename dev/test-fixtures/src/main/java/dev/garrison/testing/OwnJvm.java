package dev.garrison.testing;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Programs of the tests in a JVM of their own, with this one's Java and class path. */
public final class OwnJvm {
  /** The option without which there are scalar kernels only. */
  public static final String VECTORS = "--add-modules=jdk.incubator.vector";

  /**
   * The option that halves the processor time of a JVM that lives for seconds. It turns off the
   * optimizing compiler, and so the vector kernels. The bits stay the same.
   */
  public static final String BRIEF = "-XX:TieredStopAtLevel=1";

  /** With these and the loader's properties, a short run takes a fifth less processor time. */
  private static final List<String> QUICK_START =
      List.of("-XX:+UseSerialGC", "-XX:MetaspaceSize=256m");

  /** The prefix of the properties of TensorFlow's loader, which the parent pom sets. */
  private static final String LOADER_PROPERTIES = "org.bytedeco.javacpp.";

  private OwnJvm() {}

  /** A program that computes little; see {@link #BRIEF}. */
  public static ProcessBuilder brief(Class<?> main, String... words) {
    List<String> options = new ArrayList<>(List.of(VECTORS, BRIEF));
    options.addAll(QUICK_START);
    for (String name : System.getProperties().stringPropertyNames()) {
      if (name.startsWith(LOADER_PROPERTIES)) {
        options.add("-D" + name + "=" + System.getProperty(name));
      }
    }
    return with(options, main, words);
  }

  /** A program with a JVM's usual options. */
  public static ProcessBuilder of(Class<?> main, String... words) {
    return with(List.of(), main, words);
  }

  /**
   * A program with options for its JVM.
   *
   * @return not started; standard error is a pipe
   */
  public static ProcessBuilder with(List<String> options, Class<?> main, String... words) {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(options);
    command.addAll(List.of("-cp", System.getProperty("java.class.path"), main.getName()));
    command.addAll(List.of(words));
    return new ProcessBuilder(command);
  }
}
