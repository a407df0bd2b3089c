package dev.garrison.sites.member;

import com.google.common.io.ByteSource;
import com.google.common.primitives.UnsignedLong;
import com.google.protobuf.ByteString;
import dev.garrison.cluster.codec.Codec;
import dev.garrison.cluster.sites.proto.Task;
import dev.garrison.cluster.update.StageMessages;
import dev.garrison.cluster.update.UpdateSpec;
import dev.garrison.core.DataShape;
import dev.garrison.core.PluginKind;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.UserException;
import dev.garrison.experiments.Experiment;
import dev.garrison.experiments.Model;
import dev.garrison.experiments.ModelFile;
import dev.garrison.experiments.OneDnn;
import dev.garrison.experiments.Replica;
import dev.garrison.experiments.ReplicaOptions;
import dev.garrison.experiments.Weight;
import dev.garrison.experiments.objectives.Objective;
import dev.garrison.experiments.schema.Schema;
import dev.garrison.experiments.schema.SchemaAnnotations;
import dev.garrison.experiments.sites.SiteData;
import dev.garrison.experiments.sites.SiteRecipe;
import dev.garrison.sites.federation.SiteFeatures;
import dev.garrison.sites.federation.SiteMethods;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What a site's administrator decides, and no server can.
 *
 * @param registry the plugins that a task may name
 * @param maxParameters of a model, with its running averages
 * @param trusted whether a graph may do more than compute
 * @param attack a local attack, for drills
 */
public record SitePolicy(
    PluginRegistry registry,
    SiteData data,
    long maxParameters,
    boolean trusted,
    boolean gpu,
    Optional<PluginSpec> attack) {
  /** The default of {@code maxParameters}. */
  public static final int MAX_PARAMETERS = 100_000_000;

  private static final long SCHEMA_BYTES = 16 << 20;
  private static final long GRAPH_BYTES = 64 << 20;
  private static final long BATCH_VALUES = 1 << 28;
  private static final int THREADS = 1024;

  /**
   * Checks a task before its files are read, and returns its stages. The server may learn an error.
   */
  UpdateSpec check(Task task) {
    require(
        task.getProtocol() == SiteMethods.PROTOCOL,
        "it has protocol %d, and the site speaks protocol %d; upgrade the older end"
            .formatted(task.getProtocol(), SiteMethods.PROTOCOL));
    require(
        task.getTensorsCount() == 0 && task.getHeldTensorsCount() == 0,
        "it has only named tensors, and no model; join from the program that has the model");
    checkRun(task);
    checkSize(
        UnsignedLong.fromLongBits(task.getDimension()).doubleValue()
            + Integer.toUnsignedLong(task.getStateSize()));
    within("the dimension", task.getDimension(), 1, maxParameters);
    within("the number of seats", task.getSeats(), 1, SiteMethods.MAX_SEATS);
    if (!task.getFeaturesList().contains(SiteFeatures.EVALUATE_ONLY)) {
      within("the seat", task.getSeat(), 0, task.getSeats() - 1);
    }
    within("the schema's size", task.getSchemaLength(), 1, SCHEMA_BYTES);
    within(
        "the graph's size",
        task.getGraphLength(),
        0,
        Math.min(ModelFile.MOST_BYTES, GRAPH_BYTES + Float.BYTES * maxParameters));
    within("the number of threads", task.getWorkerThreads(), 1, THREADS);
    require(
        task.getModel().isEmpty() == (task.getGraphLength() > 0),
        "expected either a model or a graph");
    UpdateSpec update = StageMessages.read(task);
    if (task.getFeaturesList().contains(SiteFeatures.VALIDATION)) {
      require(
          update.privacy().isEmpty()
              && !task.getFeaturesList().contains(SiteFeatures.EVALUATE_ONLY),
          "a site validates only if it trains, and never in a private task");
      require(
          task.getValidationShare() > 0 && task.getValidationShare() < 1,
          "its validation share is not between 0 and 1");
    }
    if (!task.getFeaturesList().contains(SiteFeatures.EVALUATE_ONLY)) {
      SiteMethods.checked(registry, Codec.KIND, update.codec());
    }
    return update;
  }

  private static void checkRun(Task task) {
    Set<Integer> unknown = task.getUnknownFields().asMap().keySet();
    require(unknown.isEmpty(), "it has the unknown fields " + unknown + "; upgrade the site");
    for (String feature : task.getFeaturesList()) {
      require(
          feature.equals(SiteFeatures.EVALUATE_ONLY)
              || feature.equals(SiteFeatures.AWAIT_RESULT)
              || feature.equals(SiteFeatures.VALIDATION)
              || feature.equals(SiteFeatures.VALIDATION_BY_CLASS)
              || feature.equals(SiteFeatures.OWN_BIAS)
              || feature.equals(SiteFeatures.CLASS_COUNTS)
              || feature.equals(SiteFeatures.METRICS),
          "the site lacks the feature \"" + feature + "\"; upgrade it");
    }
    require(
        task.getRun().matches("([0-9a-f]{32})?"),
        "its run's identity is not 32 hexadecimal digits");
    within("the planned number of steps", task.getPlannedSteps(), 0, Long.MAX_VALUE);
    within("the current step", task.getCurrentStep(), 0, Long.MAX_VALUE);
    within("the number of local steps", task.getLocalSteps(), 0, Integer.MAX_VALUE);
  }

  private void checkSize(double values) {
    require(
        values <= maxParameters,
        String.format(
            Locale.ROOT,
            "the model has %.0f parameters, and this site's limit is %d; --max-parameters raises it",
            values,
            maxParameters));
  }

  /** Reads a checked task with its files. */
  SiteRecipe recipe(Task task, ByteString files) {
    int split = (int) task.getSchemaLength();
    String text = files.substring(0, split).toStringUtf8();
    Schema schema = Schema.parse(text, "its schema");
    // Faulty annotations are refused here, with the rest of the task
    SchemaAnnotations.parse(text, "its schema");
    long most = BATCH_VALUES / schema.shape().features();
    within("the batch size", task.getBatchSize(), 1, most);
    within("the evaluation's batch size", task.getEvalBatchSize(), 1, most);
    return new SiteRecipe(
        schema,
        plugin(Model.KIND, task.getModel()),
        plugin(Objective.KIND, task.getObjective()),
        Optional.of(files.substring(split))
            .filter(graph -> !graph.isEmpty())
            .map(graph -> ByteSource.wrap(graph.toByteArray())),
        task.getBatchSize(),
        task.getEvalBatchSize());
  }

  /** Builds the model, and measures it before anything of its size exists. */
  Model model(Task task, SiteRecipe recipe) {
    Model model;
    try {
      model = recipe.build(registry.foundOnly(), trusted);
    } catch (UserException e) {
      throw new UserException(e.getMessage().replace("trusted:true", "--trusted"), e);
    }
    DataShape shape = recipe.schema().shape();
    checkSize(
        Stream.concat(model.weights(shape).stream(), model.state(shape).stream())
            .mapToDouble(Weight::size)
            .sum());
    checkCount("parameters", model.weights(shape), task.getDimension());
    checkCount("running averages", model.state(shape), task.getStateSize());
    return model;
  }

  private static void checkCount(String what, List<Weight> weights, long announced) {
    long here = weights.stream().mapToLong(Weight::size).sum();
    require(
        here == announced,
        "the model has %s %s here, and %s at the server; are the plugins the same?"
            .formatted(here, what, announced));
  }

  /** The model's graph for the site's own use; closed by the caller. */
  Replica replica(Task task, Experiment experiment) {
    return new Replica(
        experiment.model(),
        experiment.test().shape(),
        new ReplicaOptions(task.getWorkerThreads(), gpu, task.getL1(), task.getL2()),
        task.getOnednnAuto() ? OneDnn.AUTO : OneDnn.ALWAYS);
  }

  private Optional<PluginSpec> plugin(PluginKind<?> kind, String text) {
    return text.isEmpty()
        ? Optional.empty()
        : Optional.of(SiteMethods.checked(registry, kind, PluginSpec.parse(text)));
  }

  private static void within(String what, long value, long least, long most) {
    require(
        value >= least && value <= most,
        "%s is %d, expected %d to %d".formatted(what, value, least, most));
  }

  private static void require(boolean holds, String otherwise) {
    if (!holds) {
      throw new UserException(otherwise);
    }
  }
}
