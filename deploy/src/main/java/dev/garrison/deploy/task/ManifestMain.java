package dev.garrison.deploy.task;

import com.google.gson.JsonArray;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.cli.Program;
import dev.garrison.core.internal.Escape;
import dev.garrison.core.internal.Internal;
import dev.garrison.experiments.internal.shards.Manifest;
import dev.garrison.experiments.internal.shards.ManifestMaker;
import dev.garrison.experiments.internal.votes.Vote;
import dev.garrison.runner.internal.ConsoleLog;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.OptionalInt;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Makes manifests for a Spark job, whose archive does not have {@code garrison data}. */
@Internal
public final class ManifestMain {
  static {
    ConsoleLog.select();
  }

  private ManifestMain() {}

  /**
   * Writes a file, and ends the process with its status.
   *
   * @param words {@code schema FILE DATA}, {@code parts FILE DATA...}, {@code dissent FILE DATA} or
   *     {@code merge FILE PART...}
   */
  public static void main(String[] words) {
    System.exit(
        Program.<RuntimeException>run(
            () -> {
              Files.writeString(
                  Path.of(words[1]),
                  switch (words[0]) {
                    case "merge" ->
                        Manifest.merge(Stream.of(words).skip(2).map(Path::of).toList()).toJson();
                    case "schema" -> ManifestMaker.ofTyped(PluginSpec.parse(words[2])).schemaJson();
                    case "dissent" -> dissent(PluginSpec.parse(words[2]));
                    default -> parts(Stream.of(words).skip(2));
                  });
              return 0;
            }));
  }

  /** A JSON array of the manifests' texts. Starting a JVM for each would take longer. */
  private static String parts(Stream<String> data) {
    JsonArray parts = new JsonArray();
    data.forEach(one -> parts.add(ManifestMaker.of(PluginSpec.parse(one)).toJson()));
    return parts.toString();
  }

  private static String dissent(PluginSpec data) {
    Vote vote = new Vote(OptionalInt.empty());
    ManifestMaker.of(data, vote);
    return vote.dissent().entrySet().stream()
        .map(file -> Escape.oneLine(file.getKey().getFileName() + " " + file.getValue()))
        .collect(Collectors.joining("\n"));
  }
}
