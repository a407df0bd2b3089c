package dev.garrison.cluster.remote;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class WaitAllowanceTest {
  private final WaitAllowance allowance = new WaitAllowance();

  @BeforeEach
  void setLimit() {
    allowance.limitTo(100);
  }

  @Test
  void waitsAddUpUntilAProposalComes() {
    assertFalse(allowance.charge(90));
    allowance.proposed(5);
    assertFalse(allowance.charge(90));
    assertTrue(allowance.charge(10));
    assertFalse(allowance.charge(10), "it is exhausted only once");
    assertTrue(allowance.hasOverrun());
  }

  @Test
  void onlyAProposalInTimeEndsAnOverrun() {
    allowance.charge(100);
    allowance.proposed(101);
    assertTrue(allowance.hasOverrun());
    allowance.proposed(99);
    assertFalse(allowance.hasOverrun());
    assertFalse(allowance.charge(99));
  }
}
