package dev.garrison.cluster.mpi;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import com.google.common.base.Throwables;
import dev.garrison.core.UserException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;

/**
 * A C library whose symbols later libraries can see, as Open MPI's plugins need. The JDK's own
 * lookup would keep them local. It stays loaded. Not thread-safe.
 */
@SuppressWarnings("restricted")
final class SharedLibrary {
  static final boolean MAC = System.getProperty("os.name").startsWith("Mac");

  private static final int LAZY_AND_GLOBAL = MAC ? 0x9 : 0x101;
  private static final Linker LINKER = Linker.nativeLinker();
  private static final MethodHandle DLOPEN = system("dlopen", ADDRESS, JAVA_INT);
  private static final MethodHandle DLSYM = system("dlsym", ADDRESS, ADDRESS);

  private final String name;
  private final MemorySegment handle;
  private final Map<String, MethodHandle> functions = new HashMap<>();

  /** Takes a file's path, or its name among the system's libraries. */
  SharedLibrary(String name) {
    this.name = name;
    handle = (MemorySegment) invoke(DLOPEN, Arena.ofAuto().allocateFrom(name), LAZY_AND_GLOBAL);
  }

  String name() {
    return name;
  }

  boolean isLoaded() {
    return handle.address() != 0;
  }

  MemorySegment symbol(String symbol) {
    var found = (MemorySegment) invoke(DLSYM, handle, Arena.ofAuto().allocateFrom(symbol));
    if (found.address() == 0) {
      throw UserException.option(
          "MPI", "%s has no %s; name the launcher's own library".formatted(name, symbol));
    }
    return found;
  }

  /** Calls a function that takes ints, longs and segments, and returns an int. */
  int call(String function, Object... arguments) {
    MethodHandle bound = functions.get(function);
    if (bound == null) {
      MemoryLayout[] layouts =
          Arrays.stream(arguments).map(SharedLibrary::layout).toArray(MemoryLayout[]::new);
      bound = LINKER.downcallHandle(symbol(function), FunctionDescriptor.of(JAVA_INT, layouts));
      functions.put(function, bound);
    }
    return (int) invoke(bound, arguments);
  }

  private static MemoryLayout layout(Object argument) {
    return switch (argument) {
      case Integer _ -> JAVA_INT;
      case Long _ -> JAVA_LONG;
      default -> ADDRESS;
    };
  }

  private static MethodHandle system(String function, MemoryLayout... arguments) {
    return LINKER.downcallHandle(
        LINKER.defaultLookup().findOrThrow(function), FunctionDescriptor.of(ADDRESS, arguments));
  }

  private static Object invoke(MethodHandle function, Object... arguments) {
    try {
      return function.invokeWithArguments(arguments);
    } catch (Throwable e) {
      Throwables.throwIfUnchecked(e);
      throw new IllegalStateException("C throws no checked exception", e);
    }
  }
}
