package dev.garrison.cluster.accounts;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AccountTest {
  private final ManualClock clock = new ManualClock();
  private final Account account = new Account(() -> "site a", clock);

  private int malformedUntilCutOff() {
    int count = 1;
    while (account.malformed()) {
      count++;
    }
    return count;
  }

  @Test
  void eachBreachDoublesTheWaitAndAQuietHourClearsThem() {
    for (long millis = 250; millis <= 512_000; millis *= 2) {
      assertEquals(32, malformedUntilCutOff());
      assertEquals(Duration.ofMillis(Math.min(millis, 256_000)), account.penalty());
      assertEquals(
          Optional.of("cut off for a while, since it sent 32 malformed messages"),
          account.beginCall());
      assertFalse(account.charge(0));
      clock.advance(account.penalty());
      assertEquals(Optional.empty(), account.beginCall());
    }
    clock.advance(Duration.ofMinutes(61));
    malformedUntilCutOff();
    assertEquals(Duration.ofMillis(250), account.penalty());
  }

  @Test
  void rareMalformedMessagesNeverAddUp() {
    for (int minute = 0; minute < 1000; minute++) {
      assertTrue(account.malformed());
      clock.advance(Duration.ofMinutes(1));
    }
  }

  @Test
  void aNewCallBringsNoNewBalance() {
    assertTrue(account.charge(Account.MAX_BALANCE));
    assertFalse(account.charge(Account.FRAME));
    clock.advance(account.penalty());
    assertEquals(Optional.empty(), account.beginCall());
    assertFalse(account.charge(100 * Account.FRAME));
  }

  @Test
  void aMemberThatRestartsForEverWaitsAtMostTwoSeconds() {
    for (int call = 0; call < Account.MAX_CALLS; call++) {
      assertEquals(Optional.empty(), account.beginCall());
    }
    for (int restart = 0; restart < 100; restart++) {
      assertTrue(account.beginCall().isPresent());
      assertTrue(account.beginCall().isPresent());
      clock.advance(Duration.ofSeconds(2));
      assertEquals(Optional.empty(), account.beginCall());
    }
    assertEquals(Duration.ZERO, account.penalty());
  }

  /** A record and a frame for each packet is the most wasteful transport that is in use. */
  @Test
  void requestedTrafficPaysForItselfAtAnySpeed() {
    int message = 1 << 18;
    for (int k = 0; k < 10_000; k++) {
      assertTrue(account.charge((message / 1200 + message / 16_384) * (long) Account.FRAME));
      account.delivered(message);
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 7, 1000})
  void framesCostTheSameHoweverTheyArrive(int bytesAtOnce) {
    ByteBuffer http = ByteBuffer.allocate(24 + 9 + 300 + 9 + 9).position(24);
    http.putInt(300 << 8).position(24 + 9 + 300).putInt(1).position(24 + 9 + 300 + 9).putInt(6);
    assertEquals(34 * Account.FRAME, cost(FrameCounter.http2(true), http.array(), bytesAtOnce));
    ByteBuffer tls = ByteBuffer.allocate(5 + 40_000 + 5 + 4).putChar(3, (char) 40_000);
    assertEquals(2 * Account.FRAME, cost(FrameCounter.tls(), tls.array(), bytesAtOnce));
  }

  private static long cost(FrameCounter counter, byte[] bytes, int atOnce) {
    long sum = 0;
    for (int from = 0; from < bytes.length; from += atOnce) {
      sum += counter.cost(ByteBuffer.wrap(bytes, from, Math.min(atOnce, bytes.length - from)));
    }
    return sum;
  }
}
