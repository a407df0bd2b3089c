package dev.garrison.aggregators.kernels;

import com.sun.management.HotSpotDiagnosticMXBean;
import java.lang.management.ManagementFactory;
import java.lang.reflect.InvocationTargetException;

/**
 * Chooses the implementation, once: vectors if the JVM was started with {@code --add-modules
 * jdk.incubator.vector} and has its optimizing compiler, else the scalar twin. The system property
 * {@code garrison.kernels=scalar} forces the twin.
 */
final class KernelChoice {
  static final String PROPERTY = "garrison.kernels";
  private static final String MODULE = "jdk.incubator.vector";
  private static final String VECTOR_CLASS = KernelChoice.class.getPackageName() + ".VectorKernels";

  private KernelChoice() {}

  static Kernels choose() {
    // The JDK's own, so that a program that uses only the rules needs no logging library
    System.Logger log = System.getLogger(Vectors.class.getName());
    String wanted = System.getProperty(PROPERTY, "vector");
    if (!wanted.equals("vector") && !wanted.equals("scalar")) {
      log.log(
          System.Logger.Level.WARNING,
          "{0}: expected scalar or vector, got \"{1}\"; ignored",
          PROPERTY,
          wanted);
    }
    Kernels kernels = new ScalarKernels();
    String reason = PROPERTY + "=scalar";
    if (!wanted.equals("scalar")) {
      if (ModuleLayer.boot().findModule(MODULE).isEmpty()) {
        reason = "module " + MODULE + " is absent";
        log.log(
            System.Logger.Level.INFO,
            "Garrison computes without vectors; java --add-modules {0} makes its rules faster",
            MODULE);
      } else if (emulatesVectors()) {
        reason = "this JVM has no optimizing compiler";
      } else if (System.getProperty(PROPERTY) == null && hasOtherCompiler()) {
        reason = "this JVM may emulate vectors; " + PROPERTY + "=vector tries them";
      } else {
        try {
          kernels = vectorized();
          reason = "module " + MODULE + " is present";
        } catch (UnsupportedOperationException e) {
          reason = "this machine has " + e.getMessage();
        }
      }
    }
    log.log(System.Logger.Level.DEBUG, "vector kernels: {0} ({1})", kernels.name(), reason);
    return kernels;
  }

  /**
   * Whether HotSpot runs with {@code -XX:TieredStopAtLevel=1} or {@code -Xint}. Every vector is
   * then an object, and plain loops are several times faster.
   */
  private static boolean emulatesVectors() {
    String mode = System.getProperty("java.vm.info", "");
    return mode.contains("emulated-client") || mode.contains("interpreted mode");
  }

  /** OpenJ9 and Graal compile only part of the vector API, depending on their version. */
  private static boolean hasOtherCompiler() {
    return System.getProperty("java.vm.name", "").contains("OpenJ9")
        || System.getProperty("java.vm.version", "").contains("jvmci");
  }

  /** By name: the class must not be linked where the module is absent. */
  private static Kernels vectorized() {
    try {
      return Class.forName(VECTOR_CLASS)
          .asSubclass(Kernels.class)
          .getDeclaredConstructor()
          .newInstance();
    } catch (InvocationTargetException e) {
      if (e.getCause() instanceof UnsupportedOperationException unsupported) {
        throw unsupported;
      }
      throw new LinkageError(VECTOR_CLASS, e);
    } catch (ReflectiveOperationException e) {
      throw new LinkageError(VECTOR_CLASS, e);
    }
  }

  /**
   * Whether HotSpot has an instruction for fused multiply-adds. Some hypervisors hide it, and the
   * JVM then computes them with decimals.
   */
  static boolean fusesMultiplyAdd() {
    if (ModuleLayer.boot().findModule("jdk.management").isEmpty()) {
      return false;
    }
    try {
      HotSpotDiagnosticMXBean options =
          ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
      return options != null && Boolean.parseBoolean(options.getVMOption("UseFMA").getValue());
    } catch (IllegalArgumentException e) {
      // Another JVM, which does not tell
      return false;
    }
  }
}
