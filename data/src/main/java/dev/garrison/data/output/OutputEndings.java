package dev.garrison.data.output;

import com.google.common.io.MoreFiles;
import dev.garrison.core.text.Escape;
import java.nio.file.Path;
import java.util.Locale;
import org.apache.logging.log4j.LogManager;

/** What the ending of an output's name leads a reader to expect. */
public final class OutputEndings {
  private static final String PARQUET = "parquet|parq|pq";
  private static final String OTHER =
      "xls[xmb]?|ods|tsv|tab|psv|json|jsonl|ndjson|xml|html?|ya?ml|feather|arrow|ipc|orc|avro|np[yz]"
          + "|pkl|pickle|h5|hdf5?|mat|rds|rdata|dta|sav|sas7bdat|db|sqlite3?|duckdb|tfrecords?|pt"
          + "|gz|bz2|xz|zst|lz4|zip|7z|tar|tgz|pdf|png";

  private OutputEndings() {}

  private static String ending(Path file) {
    return MoreFiles.getFileExtension(file).toLowerCase(Locale.ROOT);
  }

  /** Whether a file is named like Parquet. */
  public static boolean isParquet(Path file) {
    return ending(file).matches(PARQUET);
  }

  /** Warns if a file that gets CSV is named like another format. */
  public static void warnUnlessCsv(String option, Path file, String remedy) {
    if (isParquet(file) || ending(file).matches(OTHER)) {
      LogManager.getLogger()
          .warn(
              Escape.oneLine(
                  "--%s %s: gets plain text with commas, in spite of its ending .%s; %s"
                      .formatted(option, file, ending(file), remedy)));
    }
  }
}
