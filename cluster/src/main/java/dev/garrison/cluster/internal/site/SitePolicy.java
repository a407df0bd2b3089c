package dev.garrison.cluster.internal.site;

import com.google.common.io.ByteSource;
import com.google.common.primitives.UnsignedLong;
import com.google.protobuf.ByteString;
import dev.garrison.cluster.codec.Codec;
import dev.garrison.cluster.internal.federation.SiteMethods;
import dev.garrison.cluster.internal.proto.Task;
import dev.garrison.core.DataShape;
import dev.garrison.core.PluginKind;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.UserException;
import dev.garrison.experiments.Model;
import dev.garrison.experiments.ModelFile;
import dev.garrison.experiments.Weight;
import dev.garrison.experiments.internal.sites.SiteData;
import dev.garrison.experiments.internal.sites.SiteRecipe;
import dev.garrison.experiments.objectives.Objective;
import dev.garrison.experiments.schema.Schema;
import java.util.Locale;
import java.util.Optional;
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

  /** Checks a task before its files are read. */
  void check(Task task) {
    require(
        task.getProtocol() == SiteMethods.PROTOCOL,
        "it has another protocol version; upgrade the older end");
    require(
        task.getTensorsCount() == 0,
        "it has only named tensors, and no model; join from the program that has the model");
    checkSize(
        UnsignedLong.fromLongBits(task.getDimension()).doubleValue()
            + Integer.toUnsignedLong(task.getStateSize()));
    within("the dimension", task.getDimension(), 1, maxParameters);
    within("the number of seats", task.getSeats(), 1, SiteMethods.MAX_SEATS);
    within("the seat", task.getSeat(), 0, task.getSeats() - 1);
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
    require(plugin(Codec.KIND, task.getCodec()).isPresent(), "it names no codec");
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
    Schema schema = Schema.parse(files.substring(0, split).toStringUtf8(), "its schema");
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
  Model model(SiteRecipe recipe) {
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
    return model;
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
