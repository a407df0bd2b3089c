package dev.garrison.sites.federation;

import java.time.Instant;
import java.util.Optional;

/**
 * A site that was invited.
 *
 * @param number its place in the order of invitations, which its certificate names; never reused
 * @param expires when its invitation does
 * @param key its public key in Base64; empty until it enrols
 */
public record Member(
    int number,
    String name,
    String tokenHash,
    Instant expires,
    Optional<String> key,
    boolean revoked) {
  /** Whether it may join, or enrol and then join. */
  public boolean isActive(Instant now) {
    return !revoked && (key.isPresent() || now.isBefore(expires));
  }

  /** Where it stands, for people. */
  public String status(Instant now) {
    if (revoked || key.isPresent()) {
      return revoked ? "revoked" : "enrolled";
    }
    return (isActive(now) ? "invited until " : "expired at ") + expires;
  }
}
