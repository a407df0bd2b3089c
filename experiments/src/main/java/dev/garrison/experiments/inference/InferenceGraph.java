package dev.garrison.experiments.inference;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;
import com.google.common.primitives.Floats;
import com.google.common.primitives.Ints;
import com.google.common.primitives.Longs;
import dev.garrison.core.ArrayLength;
import dev.garrison.core.UserException;
import dev.garrison.core.files.UncheckedIo;
import dev.garrison.experiments.Graphs;
import dev.garrison.experiments.ModelExport;
import dev.garrison.experiments.RawGraft;
import dev.garrison.experiments.ReplicaOptions;
import dev.garrison.experiments.graphs.FloatTensors;
import dev.garrison.experiments.graphs.GraphDefs;
import dev.garrison.experiments.imported.safety.ReachedGraph;
import dev.garrison.experiments.imported.safety.SafeOperations;
import dev.garrison.experiments.schema.Schema;
import dev.garrison.experiments.schema.SchemaAnnotations;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.tensorflow.Graph;
import org.tensorflow.Result;
import org.tensorflow.Session;
import org.tensorflow.Signature;
import org.tensorflow.exceptions.TFInvalidArgumentException;
import org.tensorflow.exceptions.TensorFlowException;
import org.tensorflow.op.Ops;
import org.tensorflow.proto.AttrValue;
import org.tensorflow.proto.CollectionDef;
import org.tensorflow.proto.GraphDef;
import org.tensorflow.proto.MetaGraphDef;
import org.tensorflow.proto.NodeDef;
import org.tensorflow.proto.SavedModel;
import org.tensorflow.proto.SignatureDef;
import org.tensorflow.proto.TensorInfo;
import org.tensorflow.proto.TensorShapeProto;
import org.tensorflow.proto.VariableDef;
import org.tensorflow.types.TFloat32;

/**
 * The signature {@code serving_default} of an export, as a function of its inputs and weights.
 * Nothing else in the file is ever run. Immutable.
 *
 * @param graph has a placeholder in the place of each variable
 * @param variables the parameters, then the running averages, in the order of the flat vectors
 * @param input the tensor of prepared examples
 * @param output the tensor of probabilities or values
 * @param savedModel gives the whole file {@code saved_model.pb}, for another export
 */
public record InferenceGraph(
    GraphDef graph,
    ImmutableList<Variable> variables,
    TensorInfo input,
    TensorInfo output,
    boolean isRegression,
    Supplier<byte[]> savedModel) {
  /** A weight tensor. Its name is that of its node, and its key in an export's files. */
  public record Variable(String name, ImmutableList<Integer> shape) {
    /** Number of values. */
    public int size() {
      return ArrayLength.of(() -> this + " is too large", Longs.toArray(shape));
    }

    @Override
    public String toString() {
      return name + " " + shape;
    }
  }

  /**
   * Reads what {@link ModelExport} writes, in this version or an earlier one.
   *
   * @throws UserException if it is something else
   */
  public static InferenceGraph parse(byte[] savedModel) {
    try {
      MetaGraphDef meta =
          SavedModel.parseFrom(savedModel).getMetaGraphsList().stream()
              .findFirst()
              .orElse(MetaGraphDef.getDefaultInstance());
      SignatureDef signature =
          meta.getSignatureDefOrDefault(Signature.DEFAULT_KEY, SignatureDef.getDefaultInstance());
      Map<String, Variable> variables = variables(meta);
      if (!signature.containsInputs(ModelExport.INPUT)
          || signature.getOutputsCount() != 1
          || variables.isEmpty()) {
        throw new UserException("not a model that Garrison wrote")
            .withRemedy("name a run's folder, or one that --export-dir made");
      }
      TensorInfo input = signature.getInputsOrThrow(ModelExport.INPUT);
      TensorInfo output = Iterables.getOnlyElement(signature.getOutputsMap().values());
      List<String> needed = new ArrayList<>(variables.keySet());
      needed.add(input.getName());
      needed.add(output.getName());
      return new InferenceGraph(
          ReachedGraph.of(withPlaceholders(meta.getGraphDef(), variables.keySet()), needed),
          ImmutableList.copyOf(variables.values()),
          input,
          output,
          signature.containsOutputs(ModelExport.PREDICTIONS),
          () -> savedModel);
    } catch (IOException e) {
      throw new UserException("the graph is damaged; copy or export it again", e);
    }
  }

  private static Map<String, Variable> variables(MetaGraphDef meta) throws IOException {
    Map<String, Variable> variables = new LinkedHashMap<>();
    Map<String, NodeDef> nodes = new HashMap<>();
    for (NodeDef node : meta.getGraphDef().getNodeList()) {
      nodes.put(node.getName() + ":0", node);
      // Exports of version 0.1 have reference variables, in order, and no collection
      if (node.getOp().equals("VariableV2")) {
        variables.put(node.getName(), variable(node.getName(), node));
      }
    }
    CollectionDef.BytesList declared =
        meta.getCollectionDefOrDefault("variables", CollectionDef.getDefaultInstance())
            .getBytesList();
    for (int i = 0; i < declared.getValueCount(); i++) {
      VariableDef variable = VariableDef.parseFrom(declared.getValue(i));
      NodeDef value = nodes.get(variable.getSnapshotName());
      NodeDef handle = nodes.get(variable.getVariableName());
      if (value == null || handle == null) {
        throw new IOException("no node for " + variable.getVariableName());
      }
      variables.put(value.getName(), variable(value.getName(), handle));
    }
    return variables;
  }

  private static Variable variable(String name, NodeDef handle) {
    return new Variable(
        name, sizes(handle.getAttrOrDefault("shape", AttrValue.getDefaultInstance()).getShape()));
  }

  /** The dimensions of a shape; −1 where one is unknown. */
  static ImmutableList<Integer> sizes(TensorShapeProto shape) {
    return shape.getDimList().stream()
        .map(dim -> Ints.saturatedCast(dim.getSize()))
        .collect(ImmutableList.toImmutableList());
  }

  private static GraphDef withPlaceholders(GraphDef graph, Set<String> names) {
    GraphDef.Builder changed = graph.toBuilder();
    for (NodeDef.Builder node : changed.getNodeBuilderList()) {
      if (names.contains(node.getName())) {
        node.setOp("Placeholder").clearInput().clearAttr().putAttr("dtype", GraphDefs.FLOAT);
      }
    }
    return changed.build();
  }

  /** Returns the same function with another file for exports, which has the same variables. */
  public InferenceGraph exportedAs(Supplier<byte[]> file) {
    return new InferenceGraph(graph, variables, input, output, isRegression, file);
  }

  /** Returns the same for a run's stored graph, with the signature {@code raw} in its exports. */
  public InferenceGraph withRaw(Schema schema, SchemaAnnotations annotations) {
    Set<String> names = variables.stream().map(Variable::name).collect(Collectors.toSet());
    RawGraft graft = new RawGraft(graph, names, input, output);
    return exportedAs(
        () -> UncheckedIo.get(() -> graft.addTo(savedModel.get(), schema, annotations)));
  }

  /** Number of values of all variables. */
  public long size() {
    return variables.stream().mapToLong(Variable::size).sum();
  }

  /**
   * Refuses a graph that may do more than compute, such as use files.
   *
   * @throws UserException naming the operation
   */
  public void checkSafe() {
    try {
      SafeOperations.check(graph);
    } catch (UserException e) {
      throw e.withRemedy("--trusted lets it run all the same");
    }
  }

  /**
   * Reads the variables of an export, one after the other.
   *
   * @throws UserException if their files are missing or damaged
   */
  public float[] readValues(Path export, ReplicaOptions options) {
    try (Graph reading = Graphs.empty();
        Session session = new Session(reading, options.sessionConfig())) {
      Ops tf = Ops.create(reading);
      Session.Runner runner = session.runner();
      tf.train
          .restore(
              tf.constant(export.toAbsolutePath().resolve("variables/variables").toString()),
              tf.array(variables.stream().map(Variable::name).toArray(String[]::new)),
              tf.array(Collections.nCopies(variables.size(), "").toArray(String[]::new)),
              Collections.nCopies(variables.size(), TFloat32.class))
          .tensors()
          .forEach(runner::fetch);
      try (Result result = runner.run()) {
        float[][] values = new float[variables.size()][];
        for (int i = 0; i < values.length; i++) {
          values[i] = FloatTensors.values(result.get(i));
        }
        return Floats.concat(values);
      }
    } catch (TensorFlowException | TFInvalidArgumentException e) {
      throw new UserException(
          "the files in its folder variables are missing or damaged; copy or export it again", e);
    }
  }
}
