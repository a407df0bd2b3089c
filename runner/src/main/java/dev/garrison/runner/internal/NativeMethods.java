package dev.garrison.runner.internal;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.reflect.Method;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The JVM links a native method at its first call, and for that it waits while any thread loads a
 * library. So the methods that Log4j and the readers of files need are called before TensorFlow
 * loads. Only the speed depends on this.
 */
final class NativeMethods {
  /** Log4j's annotations have such constants, and each type has its own native reader. */
  @interface Constants {
    long whole() default 0;

    float single() default 0;

    double wide() default 0;
  }

  private NativeMethods() {}

  @SuppressWarnings("ModifiedButNotUsed") // Only the calls matter
  static void link() {
    List<Object> answers = new ArrayList<>();
    answers.add(ManagementFactory.getRuntimeMXBean().getInputArguments());
    for (Method constant : Constants.class.getDeclaredMethods()) {
      answers.add(constant.getDefaultValue());
    }
    Path file = Path.of(System.getProperty("java.home"), "release");
    try {
      if (Files.exists(file) && Files.isRegularFile(file)) {
        answers.add(Files.readAllBytes(file));
      }
      answers.add(InetAddress.getLocalHost());
    } catch (IOException e) {
      // A call that fails has linked its method too
    }
  }
}
