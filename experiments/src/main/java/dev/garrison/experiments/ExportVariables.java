package dev.garrison.experiments;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;
import com.google.common.primitives.Longs;
import dev.garrison.core.Reason;
import dev.garrison.experiments.graphs.FloatTensors;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.tensorflow.Graph;
import org.tensorflow.Operand;
import org.tensorflow.Output;
import org.tensorflow.Session;
import org.tensorflow.exceptions.TFInvalidArgumentException;
import org.tensorflow.exceptions.TensorFlowException;
import org.tensorflow.ndarray.Shape;
import org.tensorflow.op.Op;
import org.tensorflow.op.Ops;
import org.tensorflow.op.core.VarHandleOp;
import org.tensorflow.proto.CollectionDef;
import org.tensorflow.proto.MetaGraphDef;
import org.tensorflow.proto.SaverDef;
import org.tensorflow.proto.VariableDef;
import org.tensorflow.types.TFloat32;
import org.tensorflow.types.TString;
import org.tensorflow.types.family.TType;

/**
 * A model's weights as resource variables of a SavedModel, with the saver and the collections by
 * which loaders find them. TensorFlow Java's own exporter knows only reference variables, which
 * Python cannot save again and TFLite cannot convert. One thread.
 */
final class ExportVariables {
  private final Ops tf;
  private final ImmutableList<Weight> weights;
  private final int trainable;
  private final List<Operand<? extends TType>> handles = new ArrayList<>();
  private final List<Operand<TFloat32>> values = new ArrayList<>();
  private final Map<String, Ops> scopes = new HashMap<>();
  private final SaverDef saver;

  /** Adds the variables to a graph. The tensor with a weight's value has the weight's name. */
  ExportVariables(Ops tf, List<Weight> parameters, List<Weight> state) {
    this.tf = tf;
    this.weights = ImmutableList.copyOf(Iterables.concat(parameters, state));
    this.trainable = parameters.size();
    for (Weight weight : weights) {
      String name = nodeName(weight);
      // TFLite looks a variable up by its shared name, so that must be its node's
      String node = name.replace('/', '.') + "." + handles.size();
      VarHandleOp handle =
          tf.withName(node)
              .varHandleOp(TFloat32.class, shape(weight), VarHandleOp.sharedName(node));
      handles.add(handle);
      values.add(named(name).readVariableOp(handle, TFloat32.class));
    }
    this.saver = saver(tf.withSubScope("save"));
  }

  /** A model may name its weights freely, but TensorFlow takes few characters. */
  private static String nodeName(Weight weight) {
    return weight.name().replaceAll("[^\\w./-]", "_").replaceAll("(?<=^|/)(?![A-Za-z0-9.])", "w");
  }

  private Ops named(String name) {
    Ops scope = tf;
    int from = 0;
    for (int slash = name.indexOf('/'); slash >= 0; slash = name.indexOf('/', from)) {
      Ops parent = scope;
      String part = name.substring(from, slash);
      scope = scopes.computeIfAbsent(name.substring(0, slash), path -> parent.withSubScope(part));
      from = slash + 1;
    }
    return scope.withName(name.substring(from));
  }

  /** A pass that reads these variables. */
  Pass pass() {
    return Pass.evaluation(
        tf, values.subList(0, trainable), values.subList(trainable, values.size()));
  }

  private SaverDef saver(Ops save) {
    Operand<TString> prefix =
        save.withName("filename").placeholderWithDefault(save.constant("model"), Shape.scalar());
    Operand<TString> names =
        save.array(values.stream().map(value -> value.op().name()).toArray(String[]::new));
    Operand<TString> whole =
        save.array(Collections.nCopies(values.size(), "").toArray(String[]::new));
    Op write = save.train.save(prefix, names, whole, List.copyOf(values));
    Operand<TString> written =
        save.withControlDependencies(List.of(write))
            .withName("control_dependency")
            .identity(prefix);
    List<Output<?>> stored =
        save.train
            .restore(prefix, names, whole, Collections.nCopies(values.size(), TFloat32.class))
            .tensors();
    List<Op> assignments = new ArrayList<>();
    for (int i = 0; i < handles.size(); i++) {
      assignments.add(save.assignVariableOp(handles.get(i), stored.get(i)));
    }
    Op restore = save.withControlDependencies(assignments).withName("restore_all").noOp();
    return SaverDef.newBuilder()
        .setVersion(SaverDef.CheckpointFormatVersion.V2)
        .setFilenameTensorName(prefix.asOutput().name())
        .setSaveTensorName(written.asOutput().name())
        .setRestoreOpName(restore.op().name())
        .build();
  }

  /** Declares the variables. Adds their initializers to the graph, which Python insists on. */
  void declare(MetaGraphDef.Builder meta) {
    CollectionDef.Builder all = CollectionDef.newBuilder();
    CollectionDef.Builder trained = CollectionDef.newBuilder();
    for (int i = 0; i < weights.size(); i++) {
      Operand<TFloat32> zeros = tf.fill(tf.constant(shape(weights.get(i))), tf.constant(0f));
      VariableDef variable =
          VariableDef.newBuilder()
              .setIsResource(true)
              .setTrainable(i < trainable)
              .setVariableName(handles.get(i).asOutput().name())
              .setSnapshotName(values.get(i).asOutput().name())
              .setInitializerName(tf.assignVariableOp(handles.get(i), zeros).op().name())
              .build();
      all.getBytesListBuilder().addValue(variable.toByteString());
      if (variable.getTrainable()) {
        trained.getBytesListBuilder().addValue(variable.toByteString());
      }
    }
    meta.setSaverDef(saver)
        .putCollectionDef("variables", all.build())
        .putCollectionDef("trainable_variables", trained.build());
  }

  /**
   * Cuts a vector into one tensor for each variable, by its name. The caller closes them.
   *
   * @param flat the parameters, then the running averages
   */
  Map<String, TFloat32> tensors(float[] flat) {
    Map<String, TFloat32> tensors = new LinkedHashMap<>();
    int from = 0;
    for (int i = 0; i < weights.size(); i++) {
      tensors.put(values.get(i).op().name(), FloatTensors.of(shape(weights.get(i)), flat, from));
      from += weights.get(i).size();
    }
    return tensors;
  }

  /** Writes the files that an export's saver restores. */
  static void save(Path prefix, Map<String, TFloat32> variables) throws IOException {
    try (Graph graph = Graphs.empty();
        Session session = new Session(graph, ReplicaOptions.defaults().sessionConfig())) {
      Ops tf = Ops.create(graph);
      Session.Runner runner = session.runner();
      List<Operand<?>> fed = new ArrayList<>();
      for (TFloat32 tensor : variables.values()) {
        Operand<TFloat32> value = tf.placeholder(TFloat32.class);
        runner.feed(value, tensor);
        fed.add(value);
      }
      Operand<TString> names = tf.array(variables.keySet().toArray(String[]::new));
      Operand<TString> whole = tf.array(Collections.nCopies(fed.size(), "").toArray(String[]::new));
      runner
          .addTarget(tf.train.save(tf.constant(prefix.toString()), names, whole, fed))
          .run()
          .close();
    } catch (TensorFlowException | TFInvalidArgumentException e) {
      // The system's reason follows a temporary file's name, and further lines are about the graph
      String line = Reason.of(e).lines().findFirst().orElse("");
      throw new IOException(line.substring(line.lastIndexOf("; ") + 1).strip(), e);
    }
  }

  private static Shape shape(Weight weight) {
    return Shape.of(Longs.toArray(weight.shape()));
  }
}
