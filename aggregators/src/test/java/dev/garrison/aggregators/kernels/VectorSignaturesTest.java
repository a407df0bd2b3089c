package dev.garrison.aggregators.kernels;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.common.reflect.ClassPath;
import java.io.IOException;
import java.lang.reflect.Method;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class VectorSignaturesTest {
  private static final String MODULE = "jdk.incubator.vector";

  /** If the JIT does not inline such a call, it allocates each vector for the rest of the run. */
  @Test
  void noKernelPassesAVectorBetweenItsMethods() throws IOException {
    assumeTrue(ModuleLayer.boot().findModule(MODULE).isPresent(), "needs " + MODULE);
    List<String> methods =
        ClassPath.from(Vectors.class.getClassLoader())
            .getTopLevelClasses(Vectors.class.getPackageName())
            .stream()
            .flatMap(type -> Stream.of(type.load().getDeclaredMethods()))
            .map(Method::toString)
            .toList();
    assertTrue(methods.stream().anyMatch(method -> method.contains("VectorKernels.decode(")));
    assertEquals(List.of(), methods.stream().filter(method -> method.contains(MODULE)).toList());
  }
}
