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

  private OwnJvm() {}

  /** A program that computes little; see {@link #BRIEF}. */
  public static ProcessBuilder brief(Class<?> main, String... words) {
    return with(List.of(VECTORS, BRIEF), main, words);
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
