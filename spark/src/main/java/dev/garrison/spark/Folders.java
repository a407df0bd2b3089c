package dev.garrison.spark;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.spark.SparkFiles;

/**
 * The working folders of Spark's processes, which Spark deletes, and which runs must stay out of.
 */
final class Folders {
  private static final Pattern LASTING = Pattern.compile("--checkpoint-dir(=|\\s+)[/-]");
  private static final String SCHEME = "([A-Za-z][A-Za-z0-9+.-]+):/";
  private static final Pattern URL_AS_FOLDER =
      Pattern.compile("checkpoint-dir(?:=|[\"']?\\s*:?\\s*[\"']?)" + SCHEME);

  private Folders() {}

  /** A new private one among Spark's files. */
  static Path create(String prefix) throws IOException {
    Path root = Path.of(SparkFiles.getRootDirectory()).toAbsolutePath();
    return Files.createTempDirectory(
        Files.isDirectory(root) ? root : Files.createDirectories(root), prefix);
  }

  /** Deletes one with its contents, unless Spark has done so. */
  static void delete(Path folder) throws IOException {
    if (Files.exists(folder)) {
      try (Stream<Path> all = Files.walk(folder)) {
        for (Path file : all.sorted(Comparator.reverseOrder()).toList()) {
          Files.deleteIfExists(file);
        }
      }
    }
  }

  /** Refuses a URL as the run's folder. The server would too, but only once the table is read. */
  static void refuseUrl(String options) {
    Matcher url = URL_AS_FOLDER.matcher(options);
    if (url.find()) {
      // The rest may hold a password
      throw new Refusal(
          "--checkpoint-dir: \"%s:…\" is a URL, and a run writes only to the driver's own folders; name one of those, or fit an estimator and save its model to the URL"
              .formatted(url.group(1)));
    }
  }

  static boolean isUrl(String path) {
    return Pattern.compile(SCHEME).matcher(path).lookingAt();
  }

  /** Refuses the options of a run unless they name an absolute folder, or none. */
  static void checkLasting(String options) {
    if (!LASTING.matcher(options).find()) {
      throw new Refusal(
          "--checkpoint-dir: Spark would delete this run's files; name an absolute folder that the machines share, or - for none: "
              + options);
    }
  }
}
