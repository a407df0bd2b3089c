package dev.garrison.sites.federation;

import com.google.gson.annotations.SerializedName;
import dev.garrison.core.files.Json;
import dev.garrison.core.files.StoredFormat;
import dev.garrison.core.files.StoredJson;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A federation's {@code members.json}, in which a member's place is its number. */
record MembersFile(List<Entry> members) {
  private static final StoredJson<MembersFile> JSON =
      new StoredJson<>(MembersFile.class, StoredFormat.SITES, Json.INDENTED, "restore it");

  record Entry(
      String name,
      @SerializedName("token-sha256") String hash,
      Instant expires,
      Optional<String> key,
      boolean revoked) {
    Entry(Member site) {
      this(site.name(), site.tokenHash(), site.expires(), site.key(), site.revoked());
    }
  }

  static List<Member> parse(Path file, String text) {
    List<Member> all = new ArrayList<>();
    for (Entry site : JSON.parse(file, text).members) {
      all.add(new Member(all.size(), site.name, site.hash, site.expires, site.key, site.revoked));
    }
    return all;
  }

  static String text(List<Member> members) {
    return JSON.text(new MembersFile(members.stream().map(Entry::new).toList()));
  }
}
