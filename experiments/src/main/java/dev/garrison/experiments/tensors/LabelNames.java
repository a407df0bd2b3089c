package dev.garrison.experiments.tensors;

import static com.google.common.collect.ImmutableList.toImmutableList;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.collect.ImmutableList;
import com.google.common.io.ByteSource;
import dev.garrison.core.UserException;
import dev.garrison.core.text.UserJson;
import java.io.IOException;
import java.util.Optional;
import java.util.stream.IntStream;
import org.apache.logging.log4j.LogManager;

/**
 * The classes' names that come with a model's files.
 *
 * @param names in the order of the outputs; empty if the files have none
 * @param required whether the operator stated them, so that a site with any others is refused
 */
record LabelNames(ImmutableList<String> names, boolean required) {
  /** Only stated labels gave a file this format. Later ones have a mark for that. */
  private static final int STATED_FORMAT = 3;

  static LabelNames of(TensorFiles files, Optional<ByteSource> modelConfig) {
    int format = files.mark("garrison.format").map(UserJson::integer).orElse(1);
    boolean stated =
        files.mark("garrison.labels-stated").map(UserJson::bool).orElse(format == STATED_FORMAT);
    return files
        .mark("garrison.labels")
        .map(list -> list.items().stream().map(UserJson::text).collect(toImmutableList()))
        .map(names -> new LabelNames(names, stated))
        .orElseGet(() ->
            new LabelNames(
                modelConfig.map(LabelNames::configured).orElse(ImmutableList.of()), false));
  }

  /** Transformers' {@code id2label}, unless it has only that library's placeholders. */
  private static ImmutableList<String> configured(ByteSource config) {
    try {
      Optional<UserJson> byIndex =
          UserJson.parse(TensorFiles.MODEL_CONFIG, config.asCharSource(UTF_8).read())
              .find("id2label")
              .filter(UserJson::isObject);
      ImmutableList<String> names =
          IntStream.range(0, byIndex.map(all -> all.members().size()).orElse(0))
              .mapToObj(index -> byIndex.orElseThrow().get(Integer.toString(index)).word())
              .collect(toImmutableList());
      return names.stream().allMatch(name -> name.matches("LABEL_\\d+"))
          ? ImmutableList.of()
          : names;
    } catch (IOException | UserException e) {
      LogManager.getLogger().warn("the sites cannot compare their labels: {}", e.getMessage());
      return ImmutableList.of();
    }
  }
}
