package dev.garrison.sites.federation;

import com.google.gson.JsonObject;
import dev.garrison.core.text.UserJson;
import java.util.List;
import java.util.Optional;

/**
 * What {@code sites.json} says of a site whether or not it has a seat.
 *
 * @param member as in {@link Tenure}
 * @param note one line, such as why it has left; mostly empty
 * @param scores its latest
 * @param privacyUnit what it says that its privacy budget protects; empty for a row
 */
public record SiteStatus(
    String name,
    String member,
    boolean evaluatesOnly,
    String note,
    Optional<SiteScores> scores,
    String privacyUnit) {
  static final String KEY = "statuses";

  /** Takes every component. */
  public SiteStatus {}

  /** A status without a privacy unit. */
  public SiteStatus(
      String name, String member, boolean evaluatesOnly, String note, Optional<SiteScores> scores) {
    this(name, member, evaluatesOnly, note, scores, "");
  }

  /** The status of a site of which nothing is known yet. */
  public static SiteStatus of(Member site) {
    return new SiteStatus(site.name(), site.tokenHash(), false, "", Optional.empty());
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

  JsonObject toJson() {
    JsonObject json = new JsonObject();
    json.addProperty("name", name);
    json.addProperty("member", member);
    json.addProperty("evaluates-only", evaluatesOnly);
    json.addProperty("note", note);
    scores.ifPresent(some -> json.add("scores", some.toJson()));
    if (!privacyUnit.isEmpty()) {
      json.addProperty("privacy-unit", privacyUnit);
    }
    return json;
  }

  /** The statuses in a parsed file; one of 0.2.0 has none. */
  public static List<SiteStatus> all(UserJson file) {
    return file.find(KEY).stream()
        .flatMap(list -> list.items().stream())
        .map(SiteStatus::read)
        .toList();
  }

  private static SiteStatus read(UserJson json) {
    return new SiteStatus(
        json.get("name").text(),
        json.get("member").text(),
        json.get("evaluates-only").bool(),
        json.get("note").text(),
        json.find("scores").map(SiteScores::read),
        json.find("privacy-unit").map(UserJson::text).orElse(""));
  }
}
