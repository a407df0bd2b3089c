package dev.garrison.tools.data;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.io.ByteSource;
import com.google.common.io.MoreFiles;
import dev.garrison.core.OutputPlace;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.UserException;
import dev.garrison.core.internal.Durable;
import dev.garrison.experiments.Experiment;
import dev.garrison.experiments.ShardedDataset;
import dev.garrison.experiments.internal.shards.Manifest;
import dev.garrison.experiments.internal.shards.ManifestMaker;
import dev.garrison.experiments.schema.Schema;
import dev.garrison.experiments.schema.TableInputs;
import dev.garrison.runner.internal.DurableFiles;
import dev.garrison.runner.internal.Terminal;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.apache.logging.log4j.LogManager;

/** What {@code garrison data} does for shards. */
final class ShardCommands {
  private static final String OPTION = "write-manifest";

  private ShardCommands() {}

  /** Replaces no other content, since runs depend on their manifest. */
  static void writeManifest(DataRequest request, PluginRegistry registry) {
    Path file = request.manifest().orElseThrow();
    OutputPlace.checkFile(OPTION, file);
    Manifest manifest =
        request
            .experiment()
            .map(
                data ->
                    ManifestMaker.of(
                        registry.knows(Experiment.KIND, data.name())
                            ? registry.spelled(Experiment.KIND, data)
                            : data))
            .orElseGet(() -> Manifest.merge(request.merged()));
    byte[] json = manifest.checkedJson(file).getBytes(UTF_8);
    try {
      if (Files.exists(file)
          && Files.size(file) > 0
          && !MoreFiles.asByteSource(file).contentEquals(ByteSource.wrap(json))) {
        throw UserException.option(
            OPTION, file, "exists with other content; delete it, or name another file");
      }
      Durable.createFolders(file.toAbsolutePath().getParent());
      DurableFiles.write(file.toAbsolutePath(), json);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    print(manifest.rows(), manifest.size(), manifest.schema());
    System.out.print("\nmanifest written to " + file + "\n");
    request.schema().ifPresent(path -> Data.write(manifest.schema(), manifest.annotations(), path));
  }

  static void describe(ShardedDataset data, DataRequest request) {
    if (request.experiment().orElseThrow().args().containsKey("test-file")) {
      LogManager.getLogger().info("test-file is ignored, since only a run reads it");
    }
    if (request.check()) {
      List<String> problems = data.problems(true);
      problems.forEach(System.out::println);
      if (!problems.isEmpty()) {
        throw new UserException(
            "shards: %d of %d cannot be used on this host; restore them"
                .formatted(problems.size(), data.shards()));
      }
      System.out.println("shards: all are verified and ready for training");
    }
    print(data.size(), data.shards(), data.schema());
    request.schema().ifPresent(path -> Data.write(data.schema(), data.annotations(), path));
  }

  private static void print(int rows, int shards, Schema schema) {
    System.out.print("training examples  " + rows + "\nshards             " + shards + "\n");
    if (schema.inputs() instanceof TableInputs table) {
      System.out.print("\n" + ColumnsDescription.of(table, schema.label(), Terminal.pageWidth()));
    }
  }
}
