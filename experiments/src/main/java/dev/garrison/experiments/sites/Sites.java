package dev.garrison.experiments.sites;

import static com.google.common.collect.ImmutableList.toImmutableList;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Lists;
import com.google.common.primitives.ImmutableIntArray;
import dev.garrison.core.Arg;
import dev.garrison.core.Plugin;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.Seed;
import dev.garrison.core.UserException;
import dev.garrison.data.splits.ValidationDraw;
import dev.garrison.experiments.DataFingerprint;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.Model;
import dev.garrison.experiments.ModelFile;
import dev.garrison.experiments.Partition;
import dev.garrison.experiments.datasets.Split;
import dev.garrison.experiments.imported.ImportedModel;
import dev.garrison.experiments.schema.Schema;
import dev.garrison.experiments.schema.SchemaAnnotations;
import dev.garrison.experiments.validation.ServerValidation;
import dev.garrison.experiments.validation.TestOverlap;
import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.stream.Stream;

/** The server's experiment in a federation: a schema and a model. Immutable, any thread. */
@Plugin(
    name = "sites",
    summary =
        "the examples of sites, known by their schema; --schema selects it; default model logistic, for values linregnet")
public final class Sites implements Federated, ServerValidation {
  private final SiteRecipe recipe;
  private final Model model;
  private final SchemaAnnotations annotations;
  private final Optional<Split> serverData;
  private final ImmutableList<Split> rehearsed;
  private final Dataset train;
  private final double validationShare;
  private final ValidationDraw validationDraw;
  private final Optional<Dataset> serverValidation;
  private final ImmutableList<Dataset> heldOut;

  /** Reads the schema, the model, and the examples that are here. */
  public Sites(
      @Arg(name = "schema", help = "file of garrison data --write-schema") Path schema,
      @Arg(name = "model", help = "a net that fits the schema; unset: the default")
          Optional<PluginSpec> model,
      @Arg(
              name = "objective",
              help =
                  "training loss; unset: cross-entropy for classes, squared-error for real values")
          Optional<PluginSpec> objective,
      @Arg(
              name = "saved-model",
              help = "folder with saved_model.pb, in place of a model; unset: none")
          Optional<Path> savedModel,
      @Arg(
              name = "trusted",
              value = "false",
              help = "whether the SavedModel may do more than compute, at the server")
          boolean trusted,
      @Arg(name = "batch-size", value = "32", min = 1, help = "examples per site and step")
          int batchSize,
      @Arg(name = "eval-batch-size", value = "128", min = 1, help = "examples per evaluation batch")
          int evalBatchSize,
      @Arg(
              name = "test-data",
              help = "the server's own examples; unset: it reports the sites' median scores")
          Optional<PluginSpec> testData,
      @Arg(
              name = "site-data",
              help =
                  "each site's examples for a rehearsal, as (a:(SPEC),b:(SPEC)); unset: real sites")
          Optional<String> siteData,
      @Arg(
              name = "validation",
              min = 0,
              max = 1,
              help = "share of each site's training examples that is held out; unset: none")
          OptionalDouble validation,
      @Arg(name = "validation-data", help = "the server's own validation examples; unset: none")
          Optional<PluginSpec> validationData,
      @Arg(
              name = "validation-draw",
              value = "by-class",
              earlier = "at-random",
              help = "how a site draws its validation examples; at-random may miss a class")
          ValidationDraw validationDraw,
      Seed seed,
      PluginRegistry registry) {
    validationShare = validation.orElse(0);
    this.validationDraw = validationDraw;
    if (validationShare > 0 && validationData.isPresent()) {
      throw new UserException(
          "sites: either the server or the sites validate; leave out --validation-data or the validation share");
    }
    Schema read = Schema.read(schema);
    // A word that is constant at one site may differ at another
    annotations = SchemaAnnotations.read(schema).withConstantWords(Set.of());
    if (savedModel.isPresent()) {
      if (model.isPresent() || objective.isPresent()) {
        throw new UserException(
            "sites: a SavedModel brings its own net and loss; leave model and objective out");
      }
      ImportedModel imported =
          ImportedModel.load(
              ModelFile.HERE, savedModel.get(), trusted, read.shape(), read.inputs());
      recipe =
          new SiteRecipe(
              read, model, objective, Optional.of(imported.file()), batchSize, evalBatchSize);
      this.model = imported;
    } else {
      if (trusted) {
        throw new UserException("sites: trusted is about a SavedModel; leave it out");
      }
      PluginSpec usual = PluginSpec.of(read.shape().isClassification() ? "logistic" : "linregnet");
      recipe =
          new SiteRecipe(
              read,
              Optional.of(model.orElse(usual)),
              objective,
              Optional.empty(),
              batchSize,
              evalBatchSize);
      this.model = recipe.build(registry, false);
    }
    serverData = testData.map(spec -> new SiteData(registry, spec).forTests().read(schema));
    ImmutableList<Split> whole =
        siteData.stream()
            .flatMap(list -> PluginSpec.parse("site-data," + list).args().values().stream())
            .map(spec -> new SiteData(registry, PluginSpec.parse(spec)).readAtSite(schema))
            .collect(toImmutableList());
    serverValidation =
        validationData.map(spec -> new SiteData(registry, spec).forTests().read(schema).test());
    serverValidation.ifPresent(examples ->
        Stream.concat(serverData.stream(), whole.stream())
            .forEach(
                other -> TestOverlap.refuse("--validation-data", read, examples, other.test())));
    SiteHoldout divided = SiteHoldout.of(whole, validationShare, validationDraw, seed);
    rehearsed = divided.kept();
    heldOut = divided.heldOut();
    train =
        rehearsed.isEmpty()
            ? new AbsentExamples(read)
            : new JoinedExamples(Lists.transform(rehearsed, Split::train));
  }

  @Override
  public Optional<SiteRecipe> recipe() {
    return Optional.of(recipe);
  }

  @Override
  public Optional<Split> serverData() {
    return serverData;
  }

  @Override
  public ImmutableList<Split> rehearsed() {
    return rehearsed;
  }

  @Override
  public ImmutableList<Dataset> heldOut() {
    return heldOut;
  }

  @Override
  public double validationShare() {
    return validationShare;
  }

  @Override
  public ValidationDraw validationDraw() {
    return validationDraw;
  }

  @Override
  public Optional<Dataset> serverValidation() {
    return serverValidation;
  }

  @Override
  public Dataset train() {
    return train;
  }

  @Override
  public Dataset test() {
    return serverData.map(Split::test).orElseGet(() -> new AbsentExamples(schema()));
  }

  @Override
  public DataFingerprint fingerprint() {
    return new DataFingerprint(
        train.fingerprint(),
        test().fingerprint(),
        model instanceof ImportedModel imported ? imported.hash() : null);
  }

  @Override
  public Schema schema() {
    return recipe.schema();
  }

  @Override
  public SchemaAnnotations annotations() {
    return annotations;
  }

  @Override
  public Model model() {
    return model;
  }

  @Override
  public int batchSize() {
    return recipe.batchSize();
  }

  @Override
  public int evalBatchSize() {
    return recipe.evalBatchSize();
  }

  @Override
  public Partition partition() {
    return rehearsed.isEmpty()
        ? SitePartition.WHOLE
        : new SitePartition(
            ImmutableIntArray.copyOf(rehearsed.stream().mapToInt(site -> site.train().size())));
  }
}
