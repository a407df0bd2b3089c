package dev.garrison.sites.server;

import dev.garrison.cluster.accounts.Account;
import dev.garrison.cluster.tls.TlsContexts;
import dev.garrison.sites.federation.Member;
import java.security.cert.X509Certificate;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;

/** The account of each certified site. Thread-safe. */
final class SiteAccounts {
  /**
   * Whom a certificate names. The number alone would not do, since a list that is restored from a
   * backup gives it out again.
   */
  record Holder(int number, String key) {
    /** Returns the holder of the other end's certificate; empty if it has shown none. */
    static Optional<Holder> of(SSLSession session) {
      try {
        return Optional.of(of((X509Certificate) session.getPeerCertificates()[0]));
      } catch (SSLPeerUnverifiedException e) {
        return Optional.empty();
      }
    }

    static Holder of(X509Certificate certificate) {
      String key = Base64.getEncoder().encodeToString(certificate.getPublicKey().getEncoded());
      return new Holder(TlsContexts.slot(certificate).index(), key);
    }
  }

  private final Map<Holder, Account> accounts = new ConcurrentHashMap<>();
  private volatile List<Member> members = List.of();

  /** Takes the latest list of members, in which a member's place is its number. */
  void update(List<Member> latest) {
    members = List.copyOf(latest);
    for (Member member : latest) {
      if (member.revoked()) {
        member.key().ifPresent(key -> of(new Holder(member.number(), key)).revoke());
      }
    }
  }

  /** Returns the member that has this number and key, also if it is revoked. */
  Optional<Member> member(Holder holder) {
    List<Member> all = members;
    if (holder.number() >= all.size()) {
      return Optional.empty();
    }
    Member member = all.get(holder.number());
    return member.key().equals(Optional.of(holder.key())) ? Optional.of(member) : Optional.empty();
  }

  Account of(Holder holder) {
    return accounts.computeIfAbsent(holder, _ -> new Account(() -> name(holder)));
  }

  private String name(Holder holder) {
    return member(holder)
        .map(member -> "site " + member.name())
        .orElse("an unknown certificate of member " + holder.number());
  }
}
