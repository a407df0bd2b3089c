package dev.garrison.cluster.listen;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import com.google.common.net.InetAddresses;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StrangersTest {
  private final Strangers strangers = new Strangers(new AddressHistory(), new SplittableRandom(1));

  /** Adds a connection that is silent, waits for its handshake or is served: stage 0, 1 or 2. */
  private Caller add(int host, int stage) {
    Caller caller =
        new Caller(
            null,
            new InetSocketAddress(InetAddresses.forString("127.0.0." + host), 1),
            Listener.SILENCE);
    strangers.add(caller);
    if (stage >= 1) {
      strangers.spoke(caller);
    }
    while (stage == 2 && strangers.isAnyWaiting()) {
      strangers.serveNext();
    }
    return caller;
  }

  @ParameterizedTest
  @CsvSource({"0, 1, 1", "0, 1, 2", "2, 1, 0", "2, 1, 1", "0, 2, 0", "1, 2, 1", "2, 2, 2"})
  void aFloodOfAnotherKindOrAddressDisplacesOnlyItself(int own, int host, int stage) {
    Caller honest = add(1, own);
    for (int k = 0; k < 100; k++) {
      add(host, stage);
      if (strangers.size() > 8) {
        Caller victim = strangers.victim().orElseThrow();
        assertNotEquals(honest, victim);
        strangers.remove(victim);
      }
    }
  }

  @Test
  void addressesTakeTurnsAtHandshakes() {
    List<Caller> flood = List.of(add(2, 1), add(2, 1), add(2, 1));
    Caller honest = add(1, 1);
    assertEquals(flood.getFirst(), strangers.serveNext());
    assertEquals(honest, strangers.serveNext());
    // The third is drawn by lot
    var second = strangers.serveNext();
    var third = strangers.serveNext();
    assertEquals(Set.copyOf(flood.subList(1, 3)), Set.of(second, third));
    assertFalse(strangers.isAnyWaiting());
  }
}
