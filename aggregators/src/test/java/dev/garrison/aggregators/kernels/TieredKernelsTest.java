package dev.garrison.aggregators.kernels;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;

import org.junit.jupiter.api.Test;

class TieredKernelsTest {
  @Test
  void aGradualChangeGivesTheChosenKernelsAFewCallsFirst() {
    Kernels chosen = Vectors.kernels();
    TieredKernels tiered = new TieredKernels(chosen, 200);
    int[] calls = new int[3];
    for (int k = 0; k < 300; k++) {
      calls[k / 100] += tiered.nextGradually(1).equals(chosen) ? 1 : 0;
    }
    assertArrayEquals(new int[] {0, 4, 100}, calls);
  }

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
