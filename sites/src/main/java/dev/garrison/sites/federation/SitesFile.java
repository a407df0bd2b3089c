package dev.garrison.sites.federation;

import dev.garrison.core.files.Json;
import dev.garrison.core.files.StoredFormat;
import dev.garrison.core.files.StoredJson;
import java.util.List;

/**
 * Who took part in a run, as {@code sites.json} and checkpoints have it.
 *
 * @param awaited the invited sites that have not joined
 * @param statuses what is known of sites beside their seats; a file of 0.2.0 has none
 */
public record SitesFile(
    List<Tenure> sites, List<String> awaited, @Json.Default("[]") List<SiteStatus> statuses) {
  /** The file's name in a run's folder. */
  public static final String NAME = "sites.json";

  /** Reads and writes the file. */
  public static final StoredJson<SitesFile> JSON =
      new StoredJson<>(SitesFile.class, StoredFormat.SITES, Json.INDENTED, "restore it");
}
