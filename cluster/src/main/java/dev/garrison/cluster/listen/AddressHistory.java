package dev.garrison.cluster.listen;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import dev.garrison.cluster.accounts.Account;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;

/**
 * What earlier handshakes tell about an address, which is all that a listener knows of a caller
 * before its own. Each member vouches for one address, so f liars make at most f of them known,
 * however many they have. Not thread-safe.
 */
final class AddressHistory {
  /** How many tried addresses are remembered. They take about 5 MB. */
  static final int MAX_TRIED = 1 << 16;

  enum Standing {
    /** A member has last proved its identity from there. */
    KNOWN,
    /** It has had no handshake. */
    NEW,
    /** It has had a handshake, but no member vouches for it. */
    TRIED
  }

  private final Map<Account, InetAddress> latest = new HashMap<>();
  private final Multiset<InetAddress> known = HashMultiset.create();
  private final SequencedSet<Long> tried = new LinkedHashSet<>();

  Standing standing(InetAddress address) {
    if (known.contains(address)) {
      return Standing.KNOWN;
    }
    return tried.contains(network(address)) ? Standing.TRIED : Standing.NEW;
  }

  /** Records that a handshake begins. */
  void markTried(InetAddress address) {
    tried.addLast(network(address));
    if (tried.size() > MAX_TRIED) {
      tried.removeFirst();
    }
  }

  /** Makes an address known, in place of the member's earlier one. */
  void vouch(Account member, InetAddress address) {
    withdraw(member);
    if (!member.isRevoked()) {
      latest.put(member, address);
      known.add(address);
    }
  }

  void forgetRevoked() {
    List<Account> revoked = latest.keySet().stream().filter(Account::isRevoked).toList();
    revoked.forEach(this::withdraw);
  }

  private void withdraw(Account member) {
    InetAddress earlier = latest.remove(member);
    if (earlier != null) {
      known.remove(earlier);
    }
  }

  /** Returns an IPv4 address, or the /64 of an IPv6 one, of which a single host can use all. */
  private static long network(InetAddress address) {
    ByteBuffer bytes = ByteBuffer.wrap(address.getAddress());
    return address instanceof Inet6Address ? bytes.getLong() : bytes.getInt();
  }
}
