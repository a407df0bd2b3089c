package dev.garrison.testing;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;

import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.SymbolLookup;

/** Stands in for the destructors of a native library, and shows whether they have run. */
public final class ExitHandler {
  private static final int STATUS = 99;

  private ExitHandler() {}

  /** Makes this process end with status 99 if it ever runs its native destructors. */
  @SuppressWarnings("restricted")
  public static void install() throws Throwable {
    Linker linker = Linker.nativeLinker();
    SymbolLookup libc = linker.defaultLookup();
    FunctionDescriptor type = FunctionDescriptor.of(JAVA_INT, ADDRESS, ADDRESS, ADDRESS);
    linker
        .downcallHandle(libc.findOrThrow("__cxa_atexit"), type)
        .invoke(libc.findOrThrow("_exit"), MemorySegment.ofAddress(STATUS), MemorySegment.NULL);
  }
}
