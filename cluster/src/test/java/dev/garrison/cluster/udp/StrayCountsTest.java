package dev.garrison.cluster.udp;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Optional;
import org.junit.jupiter.api.Test;

class StrayCountsTest {
  @Test
  void aForgedDatagramIsWorthAWarningAndNoneAreNot() {
    assertEquals(Optional.empty(), new StrayCounts(0, 0, 0).warning());
    assertEquals(
        Optional.of(
            "datagrams that no node of the run had sent, none used: 1 of another form, 2 forged or"
                + " damaged"),
        new StrayCounts(1, 2, 3).warning());
  }

  @Test
  void aNetworksDuplicatesAreNoReasonForAWarning() {
    assertEquals(Optional.empty(), new StrayCounts(0, 0, 30).warning());
  }
}
