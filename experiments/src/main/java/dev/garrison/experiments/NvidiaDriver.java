package dev.garrison.experiments;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.SymbolLookup;
import java.util.Optional;

/**
 * Asks NVIDIA's driver for its cards. TensorFlow's C interface does not name them, and sees none
 * without its libraries for GPUs. Thread-safe.
 */
@SuppressWarnings("restricted")
public final class NvidiaDriver {
  private static final int SUCCESS = 0;
  private static final int NAME_BYTES = 256;

  private NvidiaDriver() {}

  /** The name of the first card that {@code CUDA_VISIBLE_DEVICES} leaves to this process. */
  public static Optional<String> firstCard() {
    SymbolLookup driver;
    try {
      // A driver that has started its threads must stay loaded
      driver = SymbolLookup.libraryLookup("libcuda.so.1", Arena.global());
    } catch (IllegalArgumentException notInstalled) {
      return Optional.empty();
    }
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment card = arena.allocate(JAVA_INT);
      MemorySegment name = arena.allocate(NAME_BYTES);
      boolean found =
          succeeds(driver, "cuInit", 0)
              && succeeds(driver, "cuDeviceGet", card, 0)
              && succeeds(driver, "cuDeviceGetName", name, NAME_BYTES, card.get(JAVA_INT, 0));
      return found ? Optional.of(name.getString(0)) : Optional.empty();
    }
  }

  /** Calls a function whose arguments are integers and pointers. */
  private static boolean succeeds(SymbolLookup driver, String function, Object... arguments) {
    MemoryLayout[] layouts = new MemoryLayout[arguments.length];
    for (int i = 0; i < layouts.length; i++) {
      layouts[i] = arguments[i] instanceof Integer ? JAVA_INT : ADDRESS;
    }
    try {
      return Linker.nativeLinker()
          .downcallHandle(driver.findOrThrow(function), FunctionDescriptor.of(JAVA_INT, layouts))
          .invokeWithArguments(arguments)
          .equals(SUCCESS);
    } catch (Throwable e) {
      throw new IllegalStateException("NVIDIA's driver: " + function + " cannot be called", e);
    }
  }
}
