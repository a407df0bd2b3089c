package dev.garrison.data.folders;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.garrison.data.parquet.PartNames;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;

/**
 * Looks for signs of deleted rows in Iceberg and Hudi tables. Their lists of files are in Avro and
 * are not read, so finding no sign proves nothing.
 */
final class DeletionEvidence {
  static final String ICEBERG_METADATA = ".*\\.metadata\\.json(\\.gz)?";

  private static final Pattern ICEBERG_DELETION =
      Pattern.compile(
          "\"(deleted-data-files|total-delete-files)\"\\s*:\\s*\"[1-9]|\"operation\"\\s*:\\s*\"delete\"");

  /** Matches a base file's name: its file group, a write token and the time of its commit. */
  private static final Pattern HUDI_FILE = Pattern.compile("(.+)_[\\d-]+_\\d+\\.parquet");

  private DeletionEvidence() {}

  /** Returns whether a snapshot in the latest metadata deleted anything, in any partition. */
  static boolean inIceberg(Path table) throws IOException {
    Path latest =
        LogFiles.named(table.resolve("metadata"), ICEBERG_METADATA).stream()
            .max(Comparator.comparing(Path::toString, PartNames.ORDER))
            .orElseThrow();
    return ICEBERG_DELETION.matcher(text(latest)).find();
  }

  /** Returns whether a file has a second version, has a log of changes, or was replaced. */
  static boolean inHudi(Path table, List<Path> files) throws IOException {
    Set<Path> groups = new HashSet<>();
    Set<Path> folders = new HashSet<>();
    for (Path file : files) {
      Matcher name = HUDI_FILE.matcher(LogFiles.name(file));
      Path folder = file.toAbsolutePath().getParent();
      if ((name.matches() && !groups.add(folder.resolve(name.group(1))))
          || (folders.add(folder) && !LogFiles.named(folder, "\\..+\\.log\\.\\d+.*").isEmpty())) {
        return true;
      }
    }
    for (String timeline : List.of(".hoodie", ".hoodie/timeline")) {
      for (Path commit : LogFiles.named(table.resolve(timeline), ".*\\.replacecommit")) {
        String text = text(commit);
        // The commit names the files that it wrote in full, and the replaced ones by their group
        if (groups.stream()
            .map(LogFiles::name)
            .anyMatch(group -> text.contains(group) && !text.contains(group + "_"))) {
          return true;
        }
      }
    }
    return false;
  }

  private static String text(Path file) throws IOException {
    try (InputStream stored = Files.newInputStream(file);
        InputStream in =
            LogFiles.name(file).contains(".gz") ? new GZIPInputStream(stored) : stored) {
      return new String(in.readAllBytes(), ISO_8859_1);
    }
  }
}
