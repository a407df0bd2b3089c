package dev.garrison.sites.member;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.hash.Hashing;
import dev.garrison.cluster.tls.PrivateFolder;
import dev.garrison.core.files.Json;
import dev.garrison.core.files.StoredFormat;
import dev.garrison.core.files.StoredJson;
import dev.garrison.experiments.Experiment;
import java.io.IOException;
import java.util.Optional;

/**
 * What a site's examples were when it last read them. It stays in the home.
 *
 * @param schema digest of the schema that they were read by
 * @param contents hash of the examples as that schema encodes them
 */
record DataVersion(int train, int test, String schema, String contents) {
  static final String FILE = "data.json";
  private static final StoredJson<DataVersion> JSON =
      new StoredJson<>(
          DataVersion.class, StoredFormat.HOME_RECORDS, Json.INDENTED, "restore it, or delete it");

  static DataVersion of(Experiment experiment) {
    return of(experiment, experiment.train().size(), experiment.test().size());
  }

  /** The same with the numbers of usable examples. */
  static DataVersion of(Experiment experiment, int train, int test) {
    return new DataVersion(
        train,
        test,
        experiment.schema().digest(),
        Hashing.sha256()
            .hashString(experiment.fingerprint().toJson().toString(), UTF_8)
            .toString());
  }

  /** Stores this version, and describes how it differs from the one before. */
  Optional<String> replace(PrivateFolder home) throws IOException {
    Optional<DataVersion> before =
        home.readText(FILE).map(text -> JSON.parse(home.path().resolve(FILE), text));
    home.writeText(FILE, JSON.text(this));
    return before.flatMap(this::changeSince);
  }

  /** Under another schema, only the numbers of examples can be compared. */
  Optional<String> changeSince(DataVersion before) {
    String now = "the data have changed: %s training and %s test examples".formatted(train, test);
    if (train != before.train || test != before.test) {
      return Optional.of(
          "%s, where there were %s and %s".formatted(now, before.train, before.test));
    }
    return schema.equals(before.schema) && !contents.equals(before.contents)
        ? Optional.of(now + " as before, but with other values or in another order")
        : Optional.empty();
  }
}
