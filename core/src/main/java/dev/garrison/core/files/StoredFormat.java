package dev.garrison.core.files;

import com.google.gson.JsonObject;
import dev.garrison.core.UserException;
import java.nio.file.Path;
import java.util.OptionalInt;

/**
 * The versions of what Garrison stores. Each release reads all earlier versions. Raise one when an
 * earlier release would misread the new files, and list it in docs/upgrading.md. Python's {@code
 * _formats.py} and Spark's {@code KnownFormat} repeat the numbers of the files that they read.
 */
public enum StoredFormat {
  /** A run's folder, marked in {@code run.json}. */
  RUN(10),
  /** A sweep, and the manifests and results in its store. */
  SWEEP(2),
  /** A red team's folder, marked in {@code redteam.json}. */
  RED_TEAM(8),
  /** The list of red teams in the folder of Python's {@code compare}. */
  COMPARISON(1),
  /** A run of the signSGD study, marked in {@code signsgd.json}. */
  STUDY(3),
  /** A cluster's folder of credentials, marked in its file {@code format}. */
  CREDENTIALS(3),
  /** A step's recorded proposals, marked by the last byte of the magic number. */
  PROPOSALS(1),
  /** Machines that were ordered on EC2 and are not listed yet. */
  ORDER(1),
  /**
   * A home's {@code site.json}. A limit or a budget needs version 2, a model trained alone 3, and
   * the server's model beside a fitted one 4.
   */
  HOME(4),
  /** A home's limits, the lines of its log, and its notes on its data, its model and its client. */
  HOME_RECORDS(1),
  /** The privacy ledger in a site's home. */
  PRIVACY_LEDGER(3),

  /** A table's mapping, and a home's {@code split.json}. */
  SITE_DATA(1),
  /** A server's {@code status.json}. */
  STATUS(1),
  /** A schema's JSON. */
  SCHEMA(7),
  /** A federation's list of sites, an invitation, and a run's {@code sites.json}. */
  SITES(1),
  /** A run's {@code outcome.json}. */
  OUTCOME(5),
  /** A run's {@code scores.json}, {@code classes.json} and {@code attack.json}. */
  RUN_RECORDS(1),
  /** The digests of the files of a run or an export. */
  DIGESTS(2),
  /** A manifest of shards. */
  MANIFEST(4),
  /** The list of models in the run or the export of an ensemble. */
  ENSEMBLE(2),
  /** A rehearsal's folder, marked in {@code rehearsal.json}. */
  REHEARSAL(1),

  /** The file that ties a model without text or source to the model that it stands in for. */
  TEXT_FALLBACK(2),

  /** A table's summary. */
  SUMMARY(3),

  /** The leaderboard's {@code results.json}. */
  LEADERBOARD(3);

  /** The property, or the file, that holds the version. */
  public static final String KEY = "format";

  private final int current;

  StoredFormat(int current) {
    this.current = current;
  }

  /** The version that this release writes. */
  public int current() {
    return current;
  }

  /** Whether even the earliest files of this kind have their version. */
  boolean wasAlwaysMarked() {
    return this != RUN && this != SWEEP && this != RED_TEAM && this != STUDY;
  }

  /**
   * Returns the text of a schema, a summary or a manifest with other version marks. Texts that are
   * equal with equal marks have the same contents, whichever releases wrote them.
   */
  public static String marked(String text, int version) {
    return text.replaceAll("(?m)^( +\"format\": )\\d+,$", "$1" + version + ",");
  }

  /** Whether two such texts differ in nothing but their version marks. */
  public static boolean haveSameContents(String one, String other) {
    return marked(one, 1).equals(marked(other, 1));
  }

  /** A new object that has only the current version. */
  public JsonObject newObject() {
    JsonObject json = new JsonObject();
    json.addProperty(KEY, current);
    return json;
  }

  /**
   * The version that a file's object is marked with; empty if it has no mark.
   *
   * @throws UserException if this release cannot read that version
   */
  public OptionalInt check(Path file, JsonObject json) {
    return json.has(KEY)
        ? OptionalInt.of(check(file, json.get(KEY).toString()))
        : OptionalInt.empty();
  }

  /**
   * Parses a file's version.
   *
   * @throws UserException if this release cannot read that version
   */
  public int check(Path file, String version) {
    if (!version.matches("[1-9]\\d{0,8}")) {
      throw new UserException(
          file
              + ": its format is not a known version number; restore the file, or upgrade Garrison");
    }
    int number = Integer.parseInt(version);
    if (number > current) {
      throw new UserException(
          "%s: has format %d, and this release reads up to format %d; upgrade Garrison"
              .formatted(file, number, current));
    }
    return number;
  }
}
