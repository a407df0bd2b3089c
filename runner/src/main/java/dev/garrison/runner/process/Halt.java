package dev.garrison.runner.process;

import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.ValueLayout;
import org.apache.logging.log4j.LogManager;

/** Ends a process whose threads may still be computing. */
public final class Halt {
  private Halt() {}

  /**
   * Ends this process at once. {@link Runtime#halt} would first run TensorFlow's destructors, under
   * which its working threads crash. Thread-safe.
   */
  @SuppressWarnings("restricted")
  public static void now(int status) {
    try {
      Linker linker = Linker.nativeLinker();
      FunctionDescriptor type = FunctionDescriptor.ofVoid(ValueLayout.JAVA_INT);
      linker.downcallHandle(linker.defaultLookup().findOrThrow("_exit"), type).invokeExact(status);
    } catch (Throwable e) {
      LogManager.getLogger(Halt.class).error("the process cannot skip its destructors", e);
    } finally {
      // Linking needs memory, and the process must end without it too
      Runtime.getRuntime().halt(status);
    }
  }
}
