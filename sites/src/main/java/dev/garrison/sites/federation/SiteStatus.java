package dev.garrison.sites.federation;

import dev.garrison.core.files.Json;
import java.util.Optional;

/**
 * What {@code sites.json} says of a site whether or not it has a seat.
 *
 * @param member as in {@link Tenure}
 * @param note one line, such as why it has left; mostly empty
 * @param scores its latest
 * @param privacyUnit what it says that its privacy budget protects; empty for a row
 */
@Json.Hyphenated
public record SiteStatus(
    String name,
    String member,
    boolean evaluatesOnly,
    String note,
    Optional<SiteScores> scores,
    @Json.Default(value = "''", written = false) String privacyUnit) {

  /** The status of a site of which nothing is known yet. */
  public static SiteStatus of(Member site) {
    return new SiteStatus(site.name(), site.tokenHash(), false, "", Optional.empty(), "");
  }

  /** The same after the site has said whether it only evaluates. */
  public SiteStatus evaluatingOnly(boolean only) {
    return new SiteStatus(name, member, only, note, scores, privacyUnit);
  }

  /** The same with another note. */
  public SiteStatus noting(String text) {
    return new SiteStatus(name, member, evaluatesOnly, text, scores, privacyUnit);
  }

  /** The same with later scores. */
  public SiteStatus scored(SiteScores latest) {
    return new SiteStatus(name, member, evaluatesOnly, note, Optional.of(latest), privacyUnit);
  }

  /** The same with another privacy unit. */
  public SiteStatus protecting(String unit) {
    return new SiteStatus(name, member, evaluatesOnly, note, scores, unit);
  }
}
