package dev.garrison.experiments.tensors;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.collect.Maps;
import com.google.common.io.ByteSource;
import com.google.gson.JsonObject;
import dev.garrison.core.files.Json;
import dev.garrison.experiments.tensors.StoredTensor.Block;
import dev.garrison.experiments.tensors.TensorRoles.Role;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.FloatBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Writes a trained model for its library's loader: all tensors but the local ones, with the names
 * and types of the initial files; the library's configuration with its {@link Companions}; the
 * labels; and a PEFT model's adapter, with its base model if the metadata ask for that. Immutable,
 * any thread.
 */
final class TensorExport {

  private static final String BASE = "base_model.safetensors";

  /** What DataParallel, Opacus and torch.compile add to a name. */
  private static final Pattern WRAPPERS =
      Pattern.compile("^((module|_module|_orig_mod)\\.)+|(?<=\\.)_orig_mod\\.");

  private final TensorFiles files;
  private final TensorRoles roles;
  private final LabelNames labels;
  private final Map<String, ByteSource> configuration = new TreeMap<>();
  private final Map<String, StoredTensor> adapter = new TreeMap<>();
  private final Map<String, StoredTensor> base = new TreeMap<>();

  /** Reads all metadata now, so that a fault in them shows before the run. */
  TensorExport(TensorFiles files, TensorRoles roles) {
    this.files = files;
    this.roles = roles;
    configuration.putAll(files.configuration());
    if (configuration.containsKey(TensorFiles.ADAPTER_CONFIG)) {
      adapter.putAll(files.tensors());
    }
    files
        .mark("garrison.files")
        .ifPresent(texts -> {
          texts.allowOnly(TensorFiles.MODEL_CONFIG, TensorFiles.ADAPTER_CONFIG);
          configuration.putAll(
              Maps.transformValues(
                  texts.members(), text -> ByteSource.wrap(text.text().getBytes(UTF_8))));
        });
    files
        .mark("garrison.adapter")
        .ifPresent(names -> adapter.putAll(Maps.transformValues(names.members(), files::named)));
    adapter.values().removeIf(this::isLocal);
    files
        .mark("garrison.base")
        .ifPresent(names -> base.putAll(Maps.transformValues(names.members(), files::named)));
    base.values().removeIf(this::isLocal);
    configuration.putAll(Companions.marked(files));
    labels = LabelNames.of(files, Optional.ofNullable(configuration.get(TensorFiles.MODEL_CONFIG)));
  }

  LabelNames labels() {
    return labels;
  }

  /** Writes into an empty folder. Tensors without trained values are copied. */
  void write(Path dir, Map<String, FloatBuffer> trained) throws IOException {
    Map<String, StoredTensor> shared =
        Maps.filterValues(files.tensors(), tensor -> !isLocal(tensor));
    Map<String, StoredTensor> completed = completedAdapter(trained);
    if (files.shards().size() == 1
        && completed.size() == adapter.size()
        && shared.size() == files.tensors().size()) {
      Safetensors file = files.shards().get(0);
      writeFile(dir.resolve(TensorFiles.MODEL), file.header(), file.tensors(), trained);
    } else {
      writeAnew(dir.resolve(TensorFiles.MODEL), shared, metadata(completed), trained);
    }
    if (!adapter.isEmpty()) {
      writeAnew(dir.resolve(TensorFiles.ADAPTER), completed, Map.of("format", "pt"), trained);
    }
    if (!base.isEmpty()) {
      writeAnew(dir.resolve(BASE), base, Map.of("format", "pt"), trained);
    }
    for (Map.Entry<String, ByteSource> file : configuration.entrySet()) {
      Files.createDirectories(dir.resolve(file.getKey()).getParent());
      Files.write(dir.resolve(file.getKey()), file.getValue().read());
    }
    if (!labels.names().isEmpty()) {
      Files.writeString(dir.resolve("labels.json"), Json.COMPACT.text(labels.names()) + "\n");
    }
  }

  /** The adapter with all that the run changed in its base model, which PEFT loads by name. */
  private Map<String, StoredTensor> completedAdapter(Map<String, FloatBuffer> trained) {
    Map<String, StoredTensor> completed = new TreeMap<>(adapter);
    if (!adapter.isEmpty()) {
      Set<String> held =
          adapter.values().stream()
              .map(tensor -> roles.source(tensor.name()))
              .collect(Collectors.toSet());
      trained.forEach((name, values) -> {
        StoredTensor tensor = files.tensors().get(name);
        if (!held.contains(name) && hasChanged(tensor, values)) {
          completed.put(WRAPPERS.matcher(name).replaceAll(""), tensor);
        }
      });
    }
    return completed;
  }

  private static boolean hasChanged(StoredTensor tensor, FloatBuffer values) {
    float[] initial = new float[values.remaining()];
    tensor.copyTo(initial, 0);
    return !FloatBuffer.wrap(initial).equals(values);
  }

  private boolean isLocal(StoredTensor tensor) {
    return roles.of(tensor.name()) == Role.LOCAL;
  }

  /** The initial metadata, with marks that name no absent tensor, so that a run can start here. */
  private Map<String, Object> metadata(Map<String, StoredTensor> completed) {
    Map<String, Object> all =
        new TreeMap<>(Maps.transformValues(files.metadata(), value -> value.tree()));
    List<String> state =
        Stream.of(Role.STATE, Role.FROZEN).flatMap(role -> roles.names(role).stream()).toList();
    all.put(TensorRoles.STATE, Json.COMPACT.text(state));
    all.put(TensorRoles.FROZEN, Json.COMPACT.text(roles.names(Role.FROZEN)));
    all.put(TensorRoles.LOCAL, Json.COMPACT.text(roles.names(Role.LOCAL)));
    all.put(TensorRoles.TIED, Json.COMPACT.text(Maps.toMap(roles.names(Role.TIED), roles::source)));
    all.put(
        "garrison.adapter", Json.COMPACT.text(Maps.transformValues(completed, StoredTensor::name)));
    if (!base.isEmpty()) {
      all.put("garrison.base", Json.COMPACT.text(Maps.transformValues(base, StoredTensor::name)));
    }
    return all;
  }

  private void writeAnew(
      Path file,
      Map<String, StoredTensor> tensors,
      Map<String, ?> metadata,
      Map<String, FloatBuffer> trained)
      throws IOException {
    // Loaders map the file, so each value is aligned: wide types come first, after a padded header
    List<String> names =
        tensors.keySet().stream()
            .sorted(Comparator.comparingInt(name -> -tensors.get(name).type().bytes))
            .toList();
    JsonObject header = new JsonObject();
    header.add(Safetensors.METADATA, Json.COMPACT.tree(metadata));
    long from = 0;
    for (String name : names) {
      StoredTensor tensor = tensors.get(name);
      long to = from + tensor.size() * tensor.type().bytes;
      JsonObject entry = new JsonObject();
      entry.addProperty("dtype", tensor.type().name());
      entry.add("shape", Json.COMPACT.tree(tensor.shape()));
      entry.add("data_offsets", Json.COMPACT.tree(List.of(from, to)));
      header.add(name, entry);
      from = to;
    }
    String text = header.toString();
    String padded = text + " ".repeat(Math.floorMod(-text.getBytes(UTF_8).length, Long.BYTES));
    writeFile(file, padded.getBytes(UTF_8), names.stream().map(tensors::get).toList(), trained);
  }

  private void writeFile(
      Path file, byte[] header, List<StoredTensor> tensors, Map<String, FloatBuffer> trained)
      throws IOException {
    ByteBuffer buffer = StoredTensor.buffer(Block.MOST_BYTES);
    try (OutputStream out = Files.newOutputStream(file)) {
      copy(buffer.putLong(header.length).flip(), out);
      out.write(header);
      for (StoredTensor tensor : tensors) {
        String source = roles.source(tensor.name());
        if (trained.containsKey(source)) {
          encode(trained.get(source).duplicate(), tensor.type(), buffer, out);
        } else {
          for (Block block : files.tensors().get(source).blocks()) {
            copy(block.read(buffer), out);
          }
        }
      }
    }
  }

  private static void encode(
      FloatBuffer values, ElementType type, ByteBuffer buffer, OutputStream out)
      throws IOException {
    while (values.hasRemaining()) {
      buffer.clear();
      while (values.hasRemaining() && buffer.hasRemaining()) {
        type.put(buffer, values.get());
      }
      copy(buffer.flip(), out);
    }
  }

  private static void copy(ByteBuffer bytes, OutputStream out) throws IOException {
    out.write(bytes.array(), bytes.arrayOffset(), bytes.limit());
  }
}
