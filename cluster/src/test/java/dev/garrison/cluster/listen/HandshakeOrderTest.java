package dev.garrison.cluster.listen;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.net.InetAddresses;
import dev.garrison.cluster.accounts.Account;
import dev.garrison.cluster.listen.AddressHistory.Standing;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.HashSet;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Counts the handshakes that a mock liar gets before honest callers have theirs. */
class HandshakeOrderTest {
  private static final int ROOM = 300;
  private static final InetAddress HOME = InetAddress.getLoopbackAddress();

  private final AddressHistory history = new AddressHistory();
  private final Strangers strangers = new Strangers(history, new SplittableRandom(1));
  private final Account liar = member();
  private final Set<Caller> honest = new HashSet<>();
  private IntFunction<InetAddress> liarsAddresses = ManyAddresses::address;
  private int lies;

  private static Account member() {
    return new Account(() -> "member");
  }

  private Caller dial(InetAddress from) {
    if (strangers.size() >= ROOM) {
      Caller victim = strangers.victim().orElseThrow();
      strangers.remove(victim);
      assertFalse(honest.contains(victim), "an honest caller was displaced");
    }
    Caller caller = new Caller(null, new InetSocketAddress(from, 1), Listener.SILENCE);
    strangers.add(caller);
    strangers.spoke(caller);
    return caller;
  }

  private void flood(int connections) {
    for (int k = 0; k < connections; k++) {
      dial(liarsAddresses.apply(lies++));
    }
  }

  /** Completes one handshake, after which the liar dials so often. */
  private Caller serve(int redials) {
    Caller next = strangers.serveNext();
    strangers.remove(next);
    strangers.vouch(honest.remove(next) ? member() : liar, next.address());
    flood(redials);
    return next;
  }

  private void assertServedWithin(int most, int sites, int redials) {
    for (int k = 0; k < sites; k++) {
      honest.add(dial(HOME));
    }
    int handshakes = 0;
    for (; !honest.isEmpty(); handshakes++) {
      serve(redials);
    }
    assertTrue(handshakes <= most, handshakes + " handshakes");
  }

  @Test
  void sitesThatShareAnAddressWaitForOnePassOfFreshAddresses() {
    flood(200);
    // Two of three turns work off the queue, and then every third goes to the known address
    assertServedWithin(200 * 3 / 2 + 3 * 9, 9, 1);
  }

  @Test
  void aKnownAddressPassesAFloodOfFreshOnesThatOverfillsTheRoom() {
    strangers.vouch(member(), HOME);
    flood(2 * ROOM);
    assertServedWithin(3 * 9, 9, 50);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aNewAddressPassesAFloodThatHasUsedItsAddressesUp(boolean oneNetwork) {
    liarsAddresses =
        oneNetwork
            ? k -> InetAddresses.forString("2001:db8::%x".formatted(k))
            : k -> ManyAddresses.address(k % 400);
    flood(ROOM);
    for (int k = 0; k < 1000; k++) {
      serve(2);
    }
    // The liar's one known address may come first
    assertServedWithin(6 * 9, 9, 50);
  }

  @Test
  void aLiarCannotJumpTheQueueByVouchingForItsWaitingAddresses() {
    flood(200);
    strangers.vouch(member(), HOME);
    Caller own = dial(HOME);
    strangers.vouch(liar, ManyAddresses.address(100));
    assertEquals(own, strangers.serveNext());
  }

  @Test
  void aCallerThatGivesUpBeforeTheHeadOfTheQueueStillGetsIn() {
    liarsAddresses = _ -> HOME;
    flood(200);
    // Each attempt has a chance of 15%
    for (int attempt = 0; ; attempt++) {
      assertNotEquals(100, attempt);
      Caller own = dial(HOME);
      for (int patience = 0; patience < 100; patience++) {
        if (serve(1).equals(own)) {
          return;
        }
      }
      strangers.remove(own);
    }
  }

  @Test
  void aMemberVouchesForOneAddressUntilItIsRevoked() {
    InetAddress other = ManyAddresses.address(0);
    history.vouch(member(), HOME);
    history.vouch(liar, HOME);
    history.vouch(liar, other);
    assertEquals(Standing.KNOWN, history.standing(HOME));
    history.vouch(liar, HOME);
    assertEquals(Standing.NEW, history.standing(other));
    history.vouch(liar, other);
    liar.revoke();
    history.forgetRevoked();
    assertEquals(Standing.NEW, history.standing(other));
    history.vouch(liar, other);
    assertEquals(Standing.NEW, history.standing(other));
  }

  @Test
  void onlyTheLatestTriedAddressesAreRemembered() {
    for (int k = 0; k <= AddressHistory.MAX_TRIED; k++) {
      history.markTried(ManyAddresses.address(k));
    }
    assertEquals(Standing.NEW, history.standing(ManyAddresses.address(0)));
    assertEquals(Standing.TRIED, history.standing(ManyAddresses.address(1)));
  }
}
