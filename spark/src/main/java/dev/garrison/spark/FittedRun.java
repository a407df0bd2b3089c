package dev.garrison.spark;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.Serializable;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.FileSystem;

/**
 * The folder of a run that has ended, in memory, with what Spark needs to know of it. Immutable.
 *
 * @param files the contents of the folder's files, by name
 * @param warnings about the table
 */
record FittedRun(
    Map<String, byte[]> files, List<Feature> features, Classes classes, List<String> warnings)
    implements Serializable {
  /** Written last, so that a folder with it is whole. */
  private static final String INDEX = KnownFormat.INDEX.file;

  private static final String NAME = "\\w[\\w.-]*";
  private static final String NEEDED =
      "run\\.json|digests\\.json|schema\\.json|model\\.pb|checkpoint|model\\.ckpt-.*";

  static FittedRun of(Path folder, List<Feature> features, boolean numeric, List<String> warnings)
      throws IOException {
    Map<String, byte[]> files = new TreeMap<>();
    try (Stream<Path> all = Files.list(folder)) {
      for (Path file : all.filter(Files::isRegularFile).toList()) {
        String name = file.getFileName().toString();
        // The user's folder may hold other things
        if (name.matches(
            NEEDED
                + "|report\\.html|eval|(outcome|scores|classes|attack)\\.json|(metrics|workers|proposal-stats|source-findings)\\.csv")) {
          files.put(name, Files.readAllBytes(file));
        }
      }
    }
    return of(files, features, numeric, warnings);
  }

  private static FittedRun of(
      Map<String, byte[]> files, List<Feature> features, boolean numeric, List<String> warnings)
      throws IOException {
    for (String name : List.of("schema.json", "model.pb", "checkpoint", "outcome.json")) {
      if (!files.containsKey(name)) {
        throw new Refusal(
            "the run has left no %s, and so is no model; train one model, with checkpoints on"
                .formatted(name));
      }
    }
    Classes classes = Classes.of(Json.MAPPER.readTree(files.get("schema.json")), numeric);
    return new FittedRun(files, features, classes, List.copyOf(warnings));
  }

  String text(String name) {
    if (!files.containsKey(name)) {
      throw new Refusal("the run has no " + name + "; see its warnings");
    }
    return new String(files.get(name), UTF_8);
  }

  void writeTo(Path folder) throws IOException {
    for (Map.Entry<String, byte[]> file : files.entrySet()) {
      Files.write(folder.resolve(file.getKey()), file.getValue());
    }
  }

  /** Writes into a folder of any of Spark's file systems. */
  void save(String folder, Configuration hadoop) throws IOException {
    ObjectNode index = Json.MAPPER.createObjectNode().put("format", KnownFormat.INDEX.latest);
    index.put("numeric-label", classes.numeric());
    index.set("warnings", Json.MAPPER.valueToTree(warnings));
    ObjectNode columns = index.putObject("features");
    features.forEach(one -> columns.set(one.column(), Json.MAPPER.valueToTree(one.elements())));
    ObjectNode sums = index.putObject("crc32c");
    for (Map.Entry<String, byte[]> file : files.entrySet()) {
      write(folder, file.getKey(), file.getValue(), hadoop);
      sums.put(file.getKey(), checksum(file.getValue()));
    }
    write(folder, INDEX, index.toPrettyString().getBytes(UTF_8), hadoop);
  }

  private static void write(String folder, String name, byte[] bytes, Configuration hadoop)
      throws IOException {
    var path = new org.apache.hadoop.fs.Path(folder, name);
    try (OutputStream out = path.getFileSystem(hadoop).create(path, false)) {
      out.write(bytes);
    }
  }

  static FittedRun load(String folder, Configuration hadoop) throws IOException {
    JsonNode index;
    try {
      index = Json.MAPPER.readTree(read(folder, INDEX, hadoop));
    } catch (JsonProcessingException e) {
      throw damaged(folder, INDEX);
    }
    KnownFormat.INDEX.check(folder, index);
    if (!index.path("numeric-label").isBoolean()
        || index.path("features").isEmpty()
        || index.path("crc32c").isEmpty()) {
      throw damaged(folder, INDEX);
    }
    Map<String, byte[]> files = new TreeMap<>();
    for (Map.Entry<String, JsonNode> file : index.get("crc32c").properties()) {
      if (!file.getKey().matches(NAME)) {
        throw damaged(folder, INDEX);
      }
      files.put(file.getKey(), read(folder, file.getKey(), hadoop));
      if (checksum(files.get(file.getKey())) != file.getValue().asLong()) {
        throw damaged(folder, file.getKey());
      }
    }
    for (KnownFormat known : KnownFormat.values()) {
      if (files.containsKey(known.file)) {
        known.check(folder, Json.MAPPER.readTree(files.get(known.file)));
      }
    }
    JsonNode schema = Json.MAPPER.readTree(files.getOrDefault("schema.json", new byte[0]));
    List<Feature> features = new ArrayList<>();
    for (Map.Entry<String, JsonNode> one : index.get("features").properties()) {
      features.add(
          one.getValue().isEmpty()
              ? Feature.inSchema(one.getKey(), schema)
              : new Feature(one.getKey(), Json.strings(one.getValue()), 0));
    }
    return of(
        files,
        features,
        index.get("numeric-label").asBoolean(),
        Json.strings(index.path("warnings")));
  }

  private static byte[] read(String folder, String name, Configuration hadoop) throws IOException {
    var path = new org.apache.hadoop.fs.Path(folder, name);
    FileSystem system = path.getFileSystem(hadoop);
    try (InputStream in = system.open(path)) {
      return in.readAllBytes();
    } catch (FileNotFoundException e) {
      throw new Refusal(
          "%s: has no %s; name the folder of a saved model, or copy it again"
              .formatted(folder, name));
    } catch (org.apache.hadoop.fs.ChecksumException e) {
      throw damaged(folder, name);
    }
  }

  private static long checksum(byte[] bytes) {
    CRC32C sum = new CRC32C();
    sum.update(bytes);
    return sum.getValue();
  }

  private static Refusal damaged(String folder, String name) {
    return new Refusal(
        "%s: %s has changed since the model was saved; restore it, or save the model again"
            .formatted(folder, name));
  }
}
