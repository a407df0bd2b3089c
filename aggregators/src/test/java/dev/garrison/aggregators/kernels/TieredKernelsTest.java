package dev.garrison.aggregators.kernels;

import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;

import org.junit.jupiter.api.Test;

class TieredKernelsTest {
  @Test
  void theChosenKernelsTakeOverForGood() {
    Kernels chosen = Vectors.kernels();
    TieredKernels tiered = new TieredKernels(chosen, 100);
    assertNotSame(chosen, tiered.next(60));
    assertSame(chosen, tiered.next(60));
    assertSame(chosen, tiered.next(1));
    assertSame(chosen, new TieredKernels(chosen, 0).next(0));
  }
}
