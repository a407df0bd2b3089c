package dev.garrison.experiments;

import dev.garrison.experiments.graphs.GraphDefs;
import dev.garrison.experiments.imported.safety.StableBytes;
import dev.garrison.experiments.schema.Schema;
import dev.garrison.experiments.schema.SchemaAnnotations;
import java.io.IOException;
import java.util.Arrays;
import java.util.Set;
import org.tensorflow.Graph;
import org.tensorflow.Operand;
import org.tensorflow.ndarray.Shape;
import org.tensorflow.op.Ops;
import org.tensorflow.op.core.Placeholder;
import org.tensorflow.proto.GraphDef;
import org.tensorflow.proto.MetaGraphDef;
import org.tensorflow.proto.NodeDef;
import org.tensorflow.proto.SavedModel;
import org.tensorflow.proto.TensorInfo;
import org.tensorflow.proto.TensorShapeProto;
import org.tensorflow.types.TFloat32;

/**
 * Adds the signature {@code raw} to the graph that a run has stored, without the model's code. The
 * signature gets a copy of the model's operations, which reads the same variables.
 *
 * @param model the operations between the input and the output
 * @param variables the names of the nodes that read the weights
 */
public record RawGraft(GraphDef model, Set<String> variables, TensorInfo input, TensorInfo output) {
  private static final String COPY = ModelExport.RAW + "/model/";

  /** Takes and returns the contents of {@code saved_model.pb}. */
  public byte[] addTo(byte[] stored, Schema schema, SchemaAnnotations annotations)
      throws IOException {
    SavedModel.Builder file = SavedModel.parseFrom(stored).toBuilder();
    MetaGraphDef.Builder meta = file.getMetaGraphsBuilder(0);
    try (Graph graph = Graphs.empty()) {
      Ops tf = Ops.create(graph).withSubScope(ModelExport.RAW);
      RawSignature raw = new RawSignature(tf, schema, annotations);
      long[] shape = sizes(output.getTensorShape());
      Operand<TFloat32> answers =
          tf.withName("answers")
              .placeholder(
                  TFloat32.class,
                  Placeholder.shape(shape.length == 0 ? Shape.unknown() : Shape.of(shape)));
      int targets = (int) Math.max(1, Arrays.stream(shape).skip(1).reduce(1, (a, b) -> a * b));
      meta.putSignatureDef(
          ModelExport.RAW, ExportGraph.signature(raw.inputs(), raw.outputs(answers, targets)));
      GraphDef added = graph.toGraphDef();
      GraphDef.Builder all = meta.getGraphDefBuilder();
      all.getLibraryBuilder().addAllFunction(added.getLibrary().getFunctionList());
      for (NodeDef node : added.getNodeList()) {
        boolean isAnswers = node.getName().equals(answers.op().name());
        all.addNode(isAnswers ? identity(node.getName(), COPY + output.getName()) : node);
      }
      copy(raw.encoded().asOutput().name(), all);
    }
    return StableBytes.of(file.build());
  }

  private void copy(String encoded, GraphDef.Builder all) {
    for (NodeDef node : model.getNodeList()) {
      String name = COPY + node.getName();
      if (variables.contains(node.getName())) {
        all.addNode(identity(name, node.getName()));
      } else if (input.getName().equals(node.getName() + ":0")) {
        all.addNode(identity(name, encoded));
      } else {
        NodeDef.Builder copy = node.toBuilder().setName(name);
        for (int i = 0; i < node.getInputCount(); i++) {
          copy.setInput(i, node.getInput(i).replaceFirst("^\\^?", "$0" + COPY));
        }
        all.addNode(copy);
      }
    }
  }

  private static NodeDef identity(String name, String input) {
    return NodeDef.newBuilder()
        .setName(name)
        .setOp("Identity")
        .addInput(input)
        .putAttr("T", GraphDefs.FLOAT)
        .build();
  }

  private static long[] sizes(TensorShapeProto shape) {
    return shape.getDimList().stream().mapToLong(TensorShapeProto.Dim::getSize).toArray();
  }
}
