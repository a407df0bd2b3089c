package dev.garrison.compare.leaderboard;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import com.google.common.io.MoreFiles;
import com.google.common.io.Resources;
import com.google.gson.JsonObject;
import dev.garrison.compare.folders.EarlierResults;
import dev.garrison.core.UserException;
import dev.garrison.core.files.Durable;
import dev.garrison.core.files.Json;
import dev.garrison.core.files.StoredFormat;
import dev.garrison.core.files.StoredJson;
import dev.garrison.runner.process.Processor;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.apache.logging.log4j.LogManager;

/**
 * {@code results.json}: measurements, with the build and the machine that made them.
 *
 * @param benchmark the version of the benchmark; 0 for a quick form
 * @param standard the version of the standard attacks; null before format 3
 * @param refusals null in format 1, which version 1 of the benchmark wrote
 */
record Results(
    int format,
    int benchmark,
    @Json.Default Integer standard,
    String build,
    String java,
    String processor,
    @Json.Default List<Refusal> refusals,
    List<Measurement> measurements) {
  static final String FILE = "results.json";

  /** A setting in which a defence cannot run. */
  record Refusal(String defence, String setting, String reason) {}

  private static final StoredJson<Results> JSON =
      new StoredJson<>(Results.class, StoredFormat.LEADERBOARD, Json.COMPACT, "move it away");

  /** Returns measurements that this process has made. */
  static Results measuredHere(
      int benchmark, List<Measurement> measurements, List<Refusal> refusals) {
    return new Results(
        StoredFormat.LEADERBOARD.current(),
        benchmark,
        Protocol.STANDARD,
        EarlierResults.thisBuild(),
        System.getProperty("java.version"),
        Processor.describe(),
        refusals,
        measurements);
  }

  /** Returns the results of the bundled defences, which are in the jar. */
  static Results shipped() throws IOException {
    String name = "results-%d.json".formatted(Protocol.VERSION);
    String json = Resources.toString(Resources.getResource(Results.class, name), UTF_8);
    return JSON.parse(Path.of(name), json);
  }

  /**
   * Reads the results in a folder, of any version of the benchmark.
   *
   * @throws UserException if the file is no leaderboard's, or has a later format
   */
  static Results read(Path folder) {
    return JSON.read(folder.resolve(FILE));
  }

  /**
   * Writes each measurement on a line of its own, so that two files can be compared. Another
   * build's results, table and picture are first copied to a folder like {@code earlier-1}.
   */
  void write(Path folder) throws IOException {
    if (Files.exists(folder.resolve(FILE)) && !build.equals(read(folder).build())) {
      Path earlier = EarlierResults.freeFolder(folder.resolve("earlier"));
      EarlierResults.copy(
          MoreFiles.listFiles(folder).stream().filter(Files::isRegularFile).toList(), earlier);
      LogManager.getLogger().info("the results of another build of Garrison stay in {}", earlier);
    }
    JsonObject header = Json.COMPACT.tree(this).getAsJsonObject();
    header.remove("measurements");
    String opening = header.toString().replaceFirst("}$", ",\"measurements\":[\n");
    String lines = measurements.stream().map(Json.COMPACT::text).collect(joining(",\n"));
    Durable.write(folder.resolve(FILE), opening + lines + "\n]}\n");
  }

  String origin() {
    return "Garrison %s, on %s, with JDK %s".formatted(build, processor, java);
  }
}
