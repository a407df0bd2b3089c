package dev.garrison.deploy.task;

import dev.garrison.core.PluginSpec;
import dev.garrison.core.cli.Program;
import dev.garrison.core.internal.Internal;
import dev.garrison.experiments.internal.shards.Manifest;
import dev.garrison.experiments.internal.shards.ManifestMaker;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** Makes manifests for a Spark job, whose archive does not have {@code garrison data}. */
@Internal
public final class ManifestMain {
  private ManifestMain() {}

  /**
   * Writes a file, and ends the process with its status.
   *
   * @param words {@code schema FILE DATA}, {@code part FILE DATA} or {@code merge FILE PART...}
   */
  public static void main(String[] words) {
    System.exit(
        Program.<RuntimeException>run(
            () -> {
              Manifest manifest =
                  words[0].equals("merge")
                      ? Manifest.merge(Stream.of(words).skip(2).map(Path::of).toList())
                      : ManifestMaker.of(PluginSpec.parse(words[2]));
              Files.writeString(
                  Path.of(words[1]),
                  words[0].equals("schema") ? manifest.schemaJson() : manifest.toJson());
              return 0;
            }));
  }
}
