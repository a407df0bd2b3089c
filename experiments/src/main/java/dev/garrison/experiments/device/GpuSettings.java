package dev.garrison.experiments.device;

import static com.google.common.base.Preconditions.checkState;

import com.google.common.base.Throwables;
import com.google.common.collect.ImmutableList;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.SymbolLookup;
import java.lang.foreign.ValueLayout;

/**
 * Makes a GPU's arithmetic exact and reproducible. These settings belong to the process, and
 * TensorFlow's C interface has none of them. What the user's environment sets stays in force.
 *
 * <p>{@code TF_DETERMINISTIC_OPS} is not among them, since the kernels of the cross-entropy throw
 * under it. See {@link OrderedKernels}.
 */
@SuppressWarnings("restricted") // The launcher allows native access, which TensorFlow needs too
public final class GpuSettings {

  private static final ImmutableList<String> XLA_FLAGS =
      ImmutableList.of(
          // No atomic sums, and cuDNN's first algorithm instead of the one that is timed fastest
          "--xla_gpu_deterministic_ops=true",
          // A formula's rounding to float is meant
          "--xla_allow_excess_precision=false",
          // As in TensorFlow's own kernels, or a tiny row would have a norm but no products
          "--xla_gpu_ftz=true",
          // Without timings, cuBLAS is faster
          "--xla_gpu_enable_triton_gemm=false",
          // Otherwise XLA ends the process on a machine without ptxas
          "--xla_gpu_unsafe_fallback_to_driver_on_ptxas_not_found=true");

  private static boolean isPrepared;

  private GpuSettings() {}

  /** Sets the environment, which TensorFlow reads once. Call it before a session may see a GPU. */
  public static synchronized void prepare() {
    if (isPrepared) {
      return;
    }
    isPrepared = true;
    String own = System.getenv().getOrDefault("XLA_FLAGS", "").strip();
    // Anything but flags names a file of flags. Of two equal flags, the later one counts
    if (own.isEmpty() || own.startsWith("--")) {
      setVariable("XLA_FLAGS", String.join(" ", XLA_FLAGS) + " " + own, true);
    }
    setVariable("TF_CUDNN_DETERMINISTIC", "true", false);
    setVariable("TF_USE_DETERMINISTIC_SEGMENT_REDUCTIONS", "true", false);
  }

  /**
   * Has TensorFlow and XLA multiply floats with all their bits, unless {@code NVIDIA_TF32_OVERRIDE}
   * is 1. With that variable alone, they would still choose layouts and algorithms for TF32. Only
   * on Linux, once TensorFlow is loaded.
   */
  public static void chooseFloat32() {
    boolean allowsTf32 = "1".equals(System.getenv("NVIDIA_TF32_OVERRIDE"));
    MemorySegment setter =
        SymbolLookup.libraryLookup("libtensorflow_framework.so.2", Arena.global())
            .findOrThrow("_ZN3tsl32enable_tensor_float_32_executionEb");
    var _ = invoke(setter, FunctionDescriptor.ofVoid(ValueLayout.JAVA_BOOLEAN), allowsTf32);
  }

  private static void setVariable(String name, String value, boolean replace) {
    try (Arena arena = Arena.ofConfined()) {
      Object status =
          invoke(
              Linker.nativeLinker().defaultLookup().findOrThrow("setenv"),
              FunctionDescriptor.of(
                  ValueLayout.JAVA_INT,
                  ValueLayout.ADDRESS,
                  ValueLayout.ADDRESS,
                  ValueLayout.JAVA_INT),
              arena.allocateFrom(name),
              arena.allocateFrom(value),
              replace ? 1 : 0);
      checkState(status.equals(0), "%s cannot be set", name);
    }
  }

  private static Object invoke(
      MemorySegment function, FunctionDescriptor type, Object... arguments) {
    try {
      return Linker.nativeLinker().downcallHandle(function, type).invokeWithArguments(arguments);
    } catch (Throwable e) {
      Throwables.throwIfUnchecked(e);
      throw new IllegalStateException(e);
    }
  }
}
