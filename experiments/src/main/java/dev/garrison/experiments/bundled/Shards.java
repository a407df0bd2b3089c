package dev.garrison.experiments.bundled;

import com.google.common.base.Strings;
import com.google.common.base.Suppliers;
import dev.garrison.core.Arg;
import dev.garrison.core.ArgGroup;
import dev.garrison.core.Plugin;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.Seed;
import dev.garrison.core.UserException;
import dev.garrison.core.UserPath;
import dev.garrison.experiments.BatchOrder;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.Experiment;
import dev.garrison.experiments.Model;
import dev.garrison.experiments.Partition;
import dev.garrison.experiments.datasets.CacheFolder;
import dev.garrison.experiments.datasets.Split;
import dev.garrison.experiments.partitions.ClassBalanced;
import dev.garrison.experiments.partitions.Iid;
import dev.garrison.experiments.schema.Schema;
import dev.garrison.experiments.schema.TableInputs;
import dev.garrison.experiments.shards.Manifest;
import dev.garrison.experiments.shards.ShardNotes;
import dev.garrison.experiments.shards.ShardedExamples;
import dev.garrison.experiments.traits.SendsFiles;
import dev.garrison.experiments.validation.ServerValidation;
import dev.garrison.experiments.validation.TestOverlap;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/** Data in many files, of which each worker reads only its own. Immutable, any thread. */
@Plugin(
    name = "shards",
    summary =
        "Parquet, CSV or TFRecord files that stream from the workers' own disks, listed in a manifest; default model logistic, for values linregnet, for images resnet18")
public final class Shards implements Experiment, ServerValidation, SendsFiles {
  private final Options options;
  private final boolean balanced;
  private final Path file;
  private final Manifest manifest;
  private final ShardedExamples train;
  private final Supplier<Dataset> test;
  private final Supplier<Optional<Dataset>> validation;
  private final Supplier<Model> model;

  /** Reads only the manifest, since a server has no shard and a node has no test file. */
  public Shards(
      @ArgGroup Options options,
      @Arg(name = "file", help = "the manifest, from garrison data --write-manifest") Path file,
      @Arg(
              name = "test-file",
              help =
                  "the test examples, which only the server needs; unset: the shards can be checked, but not trained on")
          Optional<Path> testFile,
      @Arg(
              name = "validation-file",
              help = "examples at the server for --keep-best and --early-stopping; unset: none")
          Optional<Path> validationFile,
      @Arg(
              name = "data-dir",
              help =
                  "folder of the shards; unset: $GARRISON_SHARD_DIR, else where they were when the manifest was made")
          Optional<Path> dataDir,
      @Arg(
              name = "schema",
              help =
                  "file of a schema to use in place of the manifest's; unset: that of the model that the run continues, if any")
          Optional<Path> schema,
      @Arg(
              name = "cap-counts",
              value = "true",
              earlier = "false",
              help =
                  "whether the f largest workers' counts of rows are capped for epochs and weights, if they dwarf the others")
          boolean capCounts,
      @Arg(
              name = ShardNotes.ARGUMENT,
              help = "the warnings and sources that Spark's estimators have found; unset: none")
          Optional<Path> notesFile,
      PluginRegistry registry) {
    PluginSpec partition = options.partition();
    balanced =
        partition.isOneOf(ClassBalanced.class)
            && Set.of("of").containsAll(partition.args().keySet());
    PluginSpec inner =
        balanced ? PluginSpec.parse(partition.args().getOrDefault("of", "iid")) : partition;
    if (!inner.isOneOf(Iid.class) || !inner.args().isEmpty()) {
      throw new UserException(
          "shards: partition %s needs all rows in one place; leave out --partition and --validation-share, and validate on validation-file:FILE"
              .formatted(options.partition()));
    }
    this.options = options;
    this.file = file;
    Manifest listed = Manifest.read(file);
    manifest = schema.map(listed::under).orElse(listed);
    if (balanced && !manifest.schema().shape().isClassification()) {
      throw new UserException(
          "shards: a regression has no classes to balance; leave --class-weights out");
    }
    train =
        new ShardedExamples(
            manifest,
            dataDir.or(() -> variable("GARRISON_SHARD_DIR")),
            variable("GARRISON_SHARD_CACHE")
                .orElseGet(() -> CacheFolder.ofThisMachine().resolve("shards")),
            capCounts,
            () -> notesFile.map(ShardNotes::read).orElse(ShardNotes.NONE));
    test = Suppliers.memoize(() -> readTest(testFile));
    validation = Suppliers.memoize(() -> validationFile.map(this::readValidation));
    String usual =
        !(manifest.schema().inputs() instanceof TableInputs)
            ? "resnet18"
            : train.shape().isClassification() ? "logistic" : "linregnet";
    model =
        new DatasetExperiment(
                "shards",
                usual,
                options,
                registry,
                () -> new Split(train, train, Optional.empty())) {}
            ::model;
  }

  private Dataset readTest(Optional<Path> path) {
    if (path.isEmpty()) {
      throw new UserException(
          "shards: argument test-file is missing; name a file of examples that are in no shard");
    }
    return train.outsideShards("test", path.get());
  }

  private Dataset readValidation(Path path) {
    Dataset examples = train.outsideShards("validation", path);
    TestOverlap.refuse("shards: validation-file", schema(), examples, test());
    return examples;
  }

  @Override
  public Optional<Dataset> serverValidation() {
    return validation.get();
  }

  private static Optional<Path> variable(String name) {
    return Optional.ofNullable(Strings.emptyToNull(System.getenv(name))).map(UserPath::parse);
  }

  @Override
  public Dataset train() {
    return train;
  }

  @Override
  public Dataset test() {
    return test.get();
  }

  @Override
  public Schema schema() {
    return manifest.schema();
  }

  @Override
  public Model model() {
    return model.get();
  }

  @Override
  public int batchSize() {
    return options.batchSize();
  }

  @Override
  public int evalBatchSize() {
    return options.evalBatchSize();
  }

  @Override
  public Partition partition() {
    return new Partition() {
      @Override
      public int[][] assign(Dataset data, int workers, Seed seed) {
        return manifest.assign(workers);
      }

      @Override
      public BatchOrder order() {
        return balanced ? BatchOrder.BALANCED : BatchOrder.SHUFFLED;
      }
    };
  }

  @Override
  public Optional<Path> place() {
    return Optional.of(file);
  }

  @Override
  public Set<String> sentArguments() {
    return Set.of("file", "schema");
  }
}
