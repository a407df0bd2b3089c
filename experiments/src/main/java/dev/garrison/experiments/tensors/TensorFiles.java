package dev.garrison.experiments.tensors;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;
import com.google.common.io.ByteSource;
import dev.garrison.core.Reason;
import dev.garrison.core.UserException;
import dev.garrison.core.text.Escape;
import dev.garrison.core.text.UserJson;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A model as Hugging Face's libraries store it: a safetensors file, or shards with an index.
 *
 * @param shards one file or more
 * @param tensors of all of them, by name
 * @param configuration the library's file that describes the model and its {@link Companions}, by
 *     name, if there is one
 * @param hash SHA-256 of the shards' bytes, in hexadecimal digits
 */
record TensorFiles(
    ImmutableList<Safetensors> shards,
    ImmutableSortedMap<String, StoredTensor> tensors,
    ImmutableMap<String, ByteSource> configuration,
    String hash) {
  static final String MODEL = "model.safetensors";
  static final String MODEL_CONFIG = "config.json";
  static final String ADAPTER = "adapter_model.safetensors";
  static final String ADAPTER_CONFIG = "adapter_config.json";
  static final String INDEX = MODEL + ".index.json";

  private static final ImmutableMap<String, String> CONFIGS =
      ImmutableMap.of(MODEL, MODEL_CONFIG, INDEX, MODEL_CONFIG, ADAPTER, ADAPTER_CONFIG);

  /** Reads a file, an index of shards, or a folder that has either under its usual name. */
  static TensorFiles read(Path given) throws IOException {
    Path file = Files.isDirectory(given) ? find(given) : given;
    String name = file.getFileName().toString();
    Hasher contents = Hashing.sha256().newHasher();
    List<Safetensors> shards =
        name.endsWith(".index.json")
            ? shards(file, contents)
            : List.of(Safetensors.open(file, contents));
    Map<String, StoredTensor> tensors = new HashMap<>();
    for (Safetensors shard : shards) {
      for (StoredTensor tensor : shard.tensors()) {
        if (tensors.put(tensor.name(), tensor) != null) {
          throw new UserException(Escape.excerpt(tensor.name()) + " is in two shards")
              .withRemedy("save the model again");
        }
      }
    }
    String config = CONFIGS.get(name);
    ImmutableMap.Builder<String, ByteSource> configuration = ImmutableMap.builder();
    if (config != null && Files.isRegularFile(file.resolveSibling(config))) {
      configuration.put(config, ByteSource.wrap(Files.readAllBytes(file.resolveSibling(config))));
      configuration.putAll(Companions.in(file.toAbsolutePath().getParent()));
    }
    return new TensorFiles(
        ImmutableList.copyOf(shards),
        ImmutableSortedMap.copyOf(tensors),
        configuration.buildOrThrow(),
        contents.hash().toString());
  }

  private static Path find(Path folder) {
    return Stream.of(MODEL, INDEX, ADAPTER)
        .map(folder::resolve)
        .filter(Files::exists)
        .findFirst()
        .orElseThrow(() ->
            new UserException("the folder has no %s, %s or %s".formatted(MODEL, INDEX, ADAPTER))
                .withRemedy("name a file, such as one of garrison.torch.save(model, FILE)"));
  }

  private static List<Safetensors> shards(Path index, Hasher contents) {
    Map<String, List<String>> listed = new TreeMap<>();
    UserJson.read(index)
        .get("weight_map")
        .members()
        .forEach((tensor, shard) -> {
          if (!shard.text().matches("[^/\\\\:\\p{Cntrl}]+")) {
            throw shard.expected("the name of a file beside the index");
          }
          listed.computeIfAbsent(shard.text(), unused -> new ArrayList<>()).add(tensor);
        });
    List<Safetensors> shards = new ArrayList<>();
    listed.forEach((name, names) -> shards.add(shard(index.resolveSibling(name), names, contents)));
    return shards;
  }

  private static Safetensors shard(Path file, List<String> names, Hasher contents) {
    String name = Escape.excerpt(file.getFileName().toString());
    try {
      Safetensors shard = Safetensors.open(file, contents);
      if (!shard.tensors().stream().map(StoredTensor::name).toList().containsAll(names)) {
        throw new UserException("lacks tensors that the index lists").withRemedy("copy both again");
      }
      return shard;
    } catch (IOException e) {
      throw new UserException("shard %s: cannot be read: %s".formatted(name, Reason.of(e)), e);
    } catch (UserException e) {
      throw new UserException("shard %s: %s".formatted(name, e.getMessage()), e);
    }
  }

  /** The first shard's. */
  ImmutableMap<String, UserJson> metadata() {
    return shards.isEmpty() ? ImmutableMap.of() : shards.get(0).metadata();
  }

  /** The JSON that a text of the metadata holds. */
  Optional<UserJson> mark(String key) {
    return Optional.ofNullable(metadata().get(key))
        .filter(text -> !text.isNull())
        .map(text -> UserJson.parse(key, text.text()));
  }

  /** The tensor that the metadata name here. */
  StoredTensor named(UserJson name) {
    if (!tensors.containsKey(name.text())) {
      throw name.expected("a tensor's name");
    }
    return tensors.get(name.text());
  }
}
