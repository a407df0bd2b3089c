package dev.garrison.sites.member;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.garrison.cluster.sites.proto.Task;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.UserException;
import dev.garrison.core.UserPath;
import dev.garrison.core.files.Json;
import dev.garrison.core.files.StoredFormat;
import dev.garrison.core.files.StoredJson;
import dev.garrison.experiments.Experiment;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * What a site keeps beside a final model, so that it can train that model further by itself.
 *
 * @param step that the model is of
 * @param data the site's examples, with absolute paths
 * @param version what those examples were in the run
 */
record StoredTask(Task task, ByteString files, long step, PluginSpec data, DataVersion version) {
  private static final String FILE = "task.json";
  private static final String MESSAGE = "task.binpb";

  private record Stored(String run, long step, String data, Examples examples) {}

  private record Examples(int format, @Json.Inline DataVersion version) {}

  private static final StoredJson<Stored> JSON =
      new StoredJson<>(
          Stored.class, StoredFormat.HOME_RECORDS, Json.INDENTED, "restore it from a backup");

  /** The same examples, from whichever folder a later command is given. */
  static PluginSpec absolute(PluginSpec given, PluginRegistry registry) {
    PluginSpec data = given;
    for (var argument : registry.describe(Experiment.KIND, data.name()).arguments()) {
      String value = data.args().get(argument.name());
      if (value != null && argument.type().equals("path")) {
        data = data.set(argument.name(), UserPath.parse(value).toAbsolutePath().toString());
      }
    }
    return data;
  }

  void write(Path dir) throws IOException {
    Examples examples = new Examples(StoredFormat.HOME_RECORDS.current(), version);
    JSON.write(dir.resolve(FILE), new Stored(task.getRun(), step, data.toString(), examples));
    try (OutputStream out = Files.newOutputStream(dir.resolve(MESSAGE))) {
      task.writeDelimitedTo(out);
      files.writeTo(out);
    }
  }

  static StoredTask read(Path dir) throws IOException {
    Stored stored = JSON.read(dir.resolve(FILE));
    try (InputStream in = Files.newInputStream(dir.resolve(MESSAGE))) {
      Task task = Task.parseDelimitedFrom(in);
      ByteString files = ByteString.readFrom(in);
      if (task == null || files.size() != task.getSchemaLength() + task.getGraphLength()) {
        throw new InvalidProtocolBufferException("it is cut off");
      }
      return new StoredTask(
          task, files, stored.step, PluginSpec.parse(stored.data), stored.examples.version);
    } catch (InvalidProtocolBufferException e) {
      throw new UserException(dir.resolve(MESSAGE) + ": is damaged; restore it from a backup", e);
    }
  }
}
