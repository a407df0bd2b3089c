package dev.garrison.sites.server;

import com.google.common.collect.AbstractIterator;
import com.google.common.collect.Iterators;
import com.google.common.collect.Lists;
import com.google.common.io.ByteSource;
import com.google.common.io.Closeables;
import com.google.protobuf.ByteString;
import dev.garrison.cluster.RunSetup;
import dev.garrison.cluster.sites.proto.HeldTensor;
import dev.garrison.cluster.sites.proto.Task;
import dev.garrison.cluster.sites.proto.Tensor;
import dev.garrison.cluster.update.StageMessages;
import dev.garrison.cluster.update.UpdateSpec;
import dev.garrison.cluster.wire.FrameMarshaller;
import dev.garrison.cluster.wire.Outbox;
import dev.garrison.cluster.wire.proto.FilePart;
import dev.garrison.cluster.wire.proto.ToNode;
import dev.garrison.core.DataShape;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.Reason;
import dev.garrison.core.UserException;
import dev.garrison.core.files.StoredFormat;
import dev.garrison.experiments.Model;
import dev.garrison.experiments.OneDnn;
import dev.garrison.experiments.Weight;
import dev.garrison.experiments.schema.Schema;
import dev.garrison.experiments.schema.SchemaAnnotations;
import dev.garrison.experiments.schema.Treatment;
import dev.garrison.experiments.sites.Federated;
import dev.garrison.experiments.sites.SiteRecipe;
import dev.garrison.experiments.traits.Graphless;
import dev.garrison.experiments.traits.KeptTensor;
import dev.garrison.sites.federation.SiteFeatures;
import dev.garrison.sites.federation.SiteMethods;
import java.io.IOException;
import java.io.InputStream;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import org.apache.logging.log4j.LogManager;

/**
 * What the server asks each site to train.
 *
 * @param task without a seat
 * @param files the schema, then the graph
 * @param frozen the values of the frozen tensors, as little-endian floats
 */
record TaskOffer(Task task, ByteString files, ByteSource frozen) {
  private static final int PART = 1 << 17;

  /** Room in the task's frame for a seat and a certificate. */
  private static final int RESERVE = 4096;

  /** The format of a schema without placeholders. */
  private static final int PLAIN_SCHEMA = 5;

  static TaskOffer of(RunSetup run, UpdateSpec update, Federated experiment, OneDnn oneDnn)
      throws IOException {
    Task.Builder task =
        Task.newBuilder()
            .setProtocol(SiteMethods.PROTOCOL)
            .setSeats(run.workers().count())
            .setDimension(run.dimension())
            .setStateSize(run.stateSize())
            .setSeed(run.workers().seed().value())
            .setL1(run.replica().l1())
            .setL2(run.replica().l2())
            .setOnednnAuto(oneDnn == OneDnn.AUTO)
            .setWorkerThreads(run.replica().workerThreads());
    StageMessages.write(update, task);
    if (experiment.recipe().isEmpty()) {
      return ofTensors(task, experiment.model(), experiment.train().shape());
    }
    SiteRecipe recipe = experiment.recipe().get();
    ByteString schema =
        ByteString.copyFromUtf8(schemaText(recipe.schema(), experiment.annotations()));
    ByteString graph = ByteString.copyFrom(recipe.graph().orElse(ByteSource.empty()).read());
    task.setModel(recipe.model().map(PluginSpec::toString).orElse(""))
        .setObjective(recipe.objective().map(PluginSpec::toString).orElse(""))
        .setBatchSize(recipe.batchSize())
        .setEvalBatchSize(recipe.evalBatchSize())
        .setSchemaLength(schema.size())
        .setGraphLength(graph.size())
        .setDisplayedImages(experiment.annotations().displayedImages())
        .putAllUnits(experiment.annotations().units());
    if (!fits(task.build())) {
      LogManager.getLogger()
          .warn("the schema's units exceed the limit of 252 KiB, so sites cannot compare theirs");
      task.clearUnits();
    }
    return new TaskOffer(task.build(), schema.concat(graph), ByteSource.empty());
  }

  /** Only placeholders need the current format, which sites of the last release refuse. */
  private static String schemaText(Schema schema, SchemaAnnotations annotations) {
    Treatment sent = Treatment.of(annotations.treatment().placeholders());
    String text = SchemaAnnotations.NONE.withTreatment(sent).toJson(schema);
    return sent.equals(Treatment.NONE) ? StoredFormat.marked(text, PLAIN_SCHEMA) : text;
  }

  /** The same task with the operator's settings. */
  TaskOffer with(Map<String, String> settings) {
    Task longer = task.toBuilder().putAllSettings(settings).build();
    if (!settings.isEmpty() && !fits(longer)) {
      throw new UserException(
          "the settings and the tensors' names exceed the limit of 252 KiB; give fewer settings");
    }
    return new TaskOffer(longer, files, frozen);
  }

  /** The same task on a model with the same parameters and other state. */
  TaskOffer on(Model model, DataShape shape) {
    int stateSize = model.state(shape).stream().mapToInt(Weight::size).sum();
    return ofTensors(
        task.toBuilder().clearTensors().clearHeldTensors().clearOrder().setStateSize(stateSize),
        model,
        shape);
  }

  private static TaskOffer ofTensors(Task.Builder task, Model model, DataShape shape) {
    model.weights(shape).forEach(weight -> task.addTensors(tensor(weight)));
    model.state(shape).forEach(weight -> task.addTensors(tensor(weight).setState(true)));
    List<KeptTensor> kept = model instanceof Graphless tensors ? tensors.kept() : List.of();
    kept.forEach(tensor -> task.addHeldTensors(held(tensor)));
    if (!fits(task.build())) {
      throw new UserException(
          "the tensors' names and shapes exceed the limit of 252 KiB; shorten the names");
    }
    if (model instanceof Graphless tensors) {
      if (task.getLabelsCount() == 0) {
        addLabels(task, tensors);
      }
      addOrder(task, tensors.order());
    }
    return new TaskOffer(
        task.build(),
        ByteString.EMPTY,
        ByteSource.concat(Lists.transform(kept, KeptTensor::values)));
  }

  /** An export keeps the initial file's order, but may lack some of its tensors. */
  private static void addOrder(Task.Builder task, List<String> order) {
    Map<String, Integer> indices = new HashMap<>();
    task.getTensorsList().forEach(tensor -> indices.put(tensor.getName(), indices.size()));
    task.getHeldTensorsList().forEach(tensor -> indices.put(tensor.getName(), indices.size()));
    order.stream().filter(indices::containsKey).map(indices::get).forEach(task::addOrder);
    if (!fits(task.build())) {
      LogManager.getLogger()
          .warn("the tensors' names and order exceed the limit of 252 KiB, so sites get no order");
      task.clearOrder();
    }
  }

  private static void addLabels(Task.Builder task, Graphless model) {
    task.addAllLabels(model.labels());
    boolean fit = fits(task.build());
    String problem = "the names of the labels and tensors exceed the limit of 252 KiB";
    if (model.requiresLabels()) {
      if (!fit) {
        throw new UserException(problem + "; shorten the labels, or save the model without them");
      }
      task.addFeatures(SiteFeatures.LABELS);
    } else if (!fit) {
      LogManager.getLogger().warn("{}, so sites cannot compare their labels", problem);
      task.clearLabels();
    }
  }

  private static boolean fits(Task task) {
    return task.getSerializedSize() <= FrameMarshaller.LONGEST - RESERVE;
  }

  private static HeldTensor.Builder held(KeptTensor tensor) {
    return HeldTensor.newBuilder()
        .setName(tensor.name())
        .addAllShape(Lists.transform(tensor.shape(), Integer::longValue))
        .setRole(HeldTensor.Role.valueOf(tensor.kind().name()))
        .addAllHashes(Lists.transform(tensor.sha256(), hash -> ByteString.copyFrom(hash.asBytes())))
        .setTiedTo(tensor.tiedTo());
  }

  private static Tensor.Builder tensor(Weight weight) {
    return Tensor.newBuilder()
        .setName(weight.name())
        .addAllShape(Lists.transform(weight.shape(), Integer::longValue));
  }

  /** The messages for one site, each made when it is sent. */
  Iterator<ToNode> messages(Task agreed) {
    return Iterators.concat(
        Iterators.singletonIterator(ToNode.newBuilder().setTask(agreed).build()),
        parts(files.newInput()));
  }

  /** Queues the frozen values, which are read as the site takes them. */
  void sendFrozen(Outbox<ToNode> outbox) throws IOException {
    InputStream values = frozen.openStream();
    outbox.send(parts(values), () -> Closeables.closeQuietly(values));
  }

  private static Iterator<ToNode> parts(InputStream contents) {
    return new AbstractIterator<>() {
      @Override
      protected ToNode computeNext() {
        try {
          ByteString part = ByteString.copyFrom(contents.readNBytes(PART));
          return part.isEmpty()
              ? endOfData()
              : ToNode.newBuilder().setFilePart(FilePart.newBuilder().setContents(part)).build();
        } catch (IOException | UserException e) {
          // The site notices that values are missing, and its connection stays usable to say so
          LogManager.getLogger().error("the frozen values cannot be read: {}", Reason.of(e));
          return endOfData();
        }
      }
    };
  }
}
