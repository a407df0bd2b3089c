package dev.garrison.cluster.udp;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.cluster.codec.Float32;
import org.junit.jupiter.api.Test;

class DatagramFormatTest {
  private final DatagramFormat format =
      new DatagramFormat(DatagramFormat.DEFAULT_SIZE, new Float32());

  @Test
  void aFullDatagramFillsThePayload() {
    assertEquals(297, format.coordinates());
    assertTrue(format.fits(12 + 16 + 4 * 297 + 16));
    assertFalse(format.fits(1233));
  }

  @Test
  void theLastDatagramHoldsTheRest() {
    assertEquals(1, format.datagrams(1));
    assertEquals(1, format.datagrams(297));
    assertEquals(2, format.datagrams(298));
    assertEquals(297, format.coordinates(0, 298));
    assertEquals(1, format.coordinates(297, 298));
    assertEquals(7_230_585, format.datagrams(Integer.MAX_VALUE));
  }

  @Test
  void theSmallestHoldsOneCoordinate() {
    DatagramFormat smallest = new DatagramFormat(48, new Float32());
    assertEquals(1, smallest.coordinates());
    assertTrue(smallest.fits(48));
    assertFalse(smallest.fits(47));
  }

  @Test
  void sizesThatUdpCannotCarryAreRefused() {
    assertEquals(
        "size: expected from 48 to 65507, got 47",
        assertThrows(IllegalArgumentException.class, () -> new DatagramFormat(47, new Float32()))
            .getMessage());
    assertEquals(
        "size: expected from 48 to 65507, got 65508",
        assertThrows(
                IllegalArgumentException.class, () -> new DatagramFormat(65_508, new Float32()))
            .getMessage());
  }

  @Test
  void optionsOutsideTheirRangesAreRefused() {
    assertEquals(
        "workers: expected at least 1, got 0",
        assertThrows(IllegalArgumentException.class, () -> new UdpOptions(0, 0, MissingValues.NAN))
            .getMessage());
    assertEquals(
        "rate: expected at least 0, got -1",
        assertThrows(IllegalArgumentException.class, () -> new UdpOptions(1, -1, MissingValues.NAN))
            .getMessage());
  }
}
