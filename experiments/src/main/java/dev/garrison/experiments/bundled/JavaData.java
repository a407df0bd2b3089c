package dev.garrison.experiments.bundled;

import dev.garrison.core.Arg;
import dev.garrison.core.ArgGroup;
import dev.garrison.core.Plugin;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.UserException;
import dev.garrison.core.marks.Unlisted;
import dev.garrison.experiments.Model;
import dev.garrison.experiments.arrays.SuppliedData;
import dev.garrison.experiments.formats.TestShare;
import dev.garrison.experiments.schema.Schema;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The experiment of a Java program's own examples. The program provides them through the registry,
 * as {@link SuppliedData}, with any {@link Model} object. Immutable and thread-safe.
 */
@Plugin(name = JavaData.NAME, summary = "examples that a Java program holds in memory")
@Unlisted
public final class JavaData extends DatasetExperiment {
  /** The plugin's name. */
  public static final String NAME = "java-data";

  /** The model's class serves only the identity of the run. */
  public JavaData(
      @ArgGroup Options options,
      @ArgGroup TestShare share,
      @Arg(
              name = "schema",
              help = "an earlier model's schema.json, whose scaling and classes are kept")
          Optional<Path> schema,
      @Arg(name = "model-class", help = "class of the program's own model")
          Optional<String> modelClass,
      PluginRegistry registry) {
    super(
        options,
        registry,
        () -> data(registry).split(share, schema.map(Schema::read)),
        modelClass.map(name -> registry.provided().values().getInstance(Model.class)));
  }

  private static SuppliedData data(PluginRegistry registry) {
    return Optional.ofNullable(registry.provided().values().getInstance(SuppliedData.class))
        .orElseThrow(() ->
            new UserException(
                "the run's data were in the memory of a Java program; run that program again, or use garrison predict"));
  }
}
