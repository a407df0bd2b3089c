package dev.garrison.aggregators.kernels;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KernelChoiceTest {
  private final String before = System.getProperty(KernelChoice.PROPERTY);

  @AfterEach
  void restore() {
    if (before == null) {
      System.clearProperty(KernelChoice.PROPERTY);
    } else {
      System.setProperty(KernelChoice.PROPERTY, before);
    }
  }

  @Test
  void thePropertyForcesTheScalarKernels() {
    System.setProperty(KernelChoice.PROPERTY, "scalar");
    assertEquals("scalar", KernelChoice.choose().name());
  }

  @Test
  void takesVectorsExactlyWhereTheModuleIs() {
    for (String wanted : new String[] {"vector", "nonsense"}) {
      System.setProperty(KernelChoice.PROPERTY, wanted);
      boolean present = ModuleLayer.boot().findModule("jdk.incubator.vector").isPresent();
      assertEquals(present, KernelChoice.choose().name().startsWith("vector-"), wanted);
    }
  }

  @ParameterizedTest
  @CsvSource({"java.vm.name, Eclipse OpenJ9 VM", "java.vm.version, 21.0.2+13-jvmci-23.1-b30"})
  void otherCompilersGetVectorsOnlyOnRequest(String property, String value) {
    String real = System.setProperty(property, value);
    try {
      System.clearProperty(KernelChoice.PROPERTY);
      assertEquals("scalar", KernelChoice.choose().name());
      takesVectorsExactlyWhereTheModuleIs();
    } finally {
      System.setProperty(property, real);
    }
  }
}
