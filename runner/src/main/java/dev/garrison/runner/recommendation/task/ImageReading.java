package dev.garrison.runner.recommendation.task;

import com.google.common.collect.Maps;
import dev.garrison.core.OptionValues;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.UserPath;
import dev.garrison.experiments.bundled.Imagenet;
import dev.garrison.experiments.datasets.StreamedRecords;
import dev.garrison.experiments.schema.ImageInputs;
import dev.garrison.experiments.schema.Schema;
import dev.garrison.runner.options.Flags;
import dev.garrison.runner.options.HostFlags;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Chooses how the short form resizes and splits images. The user's arguments stay. */
final class ImageReading {
  private ImageReading() {}

  /** Adds the chosen arguments if the data are images. An earlier run keeps its own. */
  static PluginSpec complete(PluginSpec spec, OptionValues given, Optional<EarlierRun> earlier) {
    if (!spec.isOneOf(Imagenet.class)) {
      return spec;
    }
    if (earlier.isPresent()) {
      return spec.withDefaults(
          Maps.filterKeys(earlier.get().data().args(), Set.of("resize", "split")::contains));
    }
    Map<String, String> chosen = new LinkedHashMap<>();
    // Random crops nearly keep an image's proportions, so test images must keep theirs too
    boolean unaugmented = !"standard".equals(spec.args().get("augment"));
    if (HostFlags.INIT_FROM.get(given).map(ImageReading::expectsWholeImages).orElse(unaugmented)) {
      chosen.put("resize", "stretch");
    }
    // In a private run, no image may decide where another goes
    if (!Flags.PRIVACY.isGiven(given)
        && StreamedRecords.trainingFiles(UserPath.parse(spec.args().get("data-dir"))).isEmpty()) {
      chosen.put("split", "inputs");
    }
    return spec.withDefaults(chosen);
  }

  private static boolean expectsWholeImages(Path weights) {
    Path schema =
        Files.isDirectory(weights)
            ? weights.resolve(Schema.FILE_NAME)
            : weights.resolveSibling(Schema.FILE_NAME);
    return Files.isRegularFile(schema)
        && Schema.read(schema).inputs() instanceof ImageInputs images
        && images.resize() == ImageInputs.Resize.STRETCH;
  }
}
