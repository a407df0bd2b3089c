package dev.garrison.experiments;

import dev.garrison.core.DataShape;
import dev.garrison.experiments.imported.safety.StableBytes;
import dev.garrison.experiments.schema.Schema;
import dev.garrison.experiments.schema.SchemaAnnotations;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.tensorflow.Graph;
import org.tensorflow.Operand;
import org.tensorflow.Output;
import org.tensorflow.SavedModelBundle;
import org.tensorflow.Signature;
import org.tensorflow.op.Ops;
import org.tensorflow.op.core.Placeholder;
import org.tensorflow.proto.MetaGraphDef;
import org.tensorflow.proto.SavedModel;
import org.tensorflow.proto.SignatureDef;
import org.tensorflow.proto.TensorInfo;
import org.tensorflow.proto.TensorShapeProto;
import org.tensorflow.types.TFloat32;

/** The graph of an export, with its signatures. One thread. */
final class ExportGraph {
  private static final String PREDICT_METHOD = "tensorflow/serving/predict";

  private final Graph graph;
  private final Ops tf;
  private final Model model;
  private final DataShape data;
  private final ExportVariables variables;
  private final MetaGraphDef.Builder meta = MetaGraphDef.newBuilder();

  /**
   * Builds the variables and the signature {@code serving_default}.
   *
   * @param graph empty; closed by the caller
   */
  ExportGraph(Graph graph, Model model, DataShape data) {
    this.graph = graph;
    this.tf = Ops.create(graph);
    this.model = model;
    this.data = data;
    this.variables = new ExportVariables(tf, model.weights(data), model.state(data));
    Operand<TFloat32> inputs =
        tf.withName(ModelExport.INPUT)
            .placeholder(TFloat32.class, Placeholder.shape(ModelGraph.inputShape(data)));
    addSignature(
        Signature.DEFAULT_KEY,
        Map.of(ModelExport.INPUT, inputs),
        Map.of(
            data.isClassification() ? ModelExport.PROBABILITIES : ModelExport.PREDICTIONS,
            predictions(inputs)));
    variables.declare(meta);
    meta.getMetaInfoDefBuilder().addTags(SavedModelBundle.DEFAULT_TAG);
  }

  /** Adds the signature {@code raw}, which shares the variables. */
  void addRaw(Schema schema, SchemaAnnotations annotations) {
    RawSignature raw = new RawSignature(tf.withSubScope(ModelExport.RAW), schema, annotations);
    addSignature(
        ModelExport.RAW, raw.inputs(), raw.outputs(predictions(raw.encoded()), data.targets()));
  }

  private Operand<TFloat32> predictions(Operand<TFloat32> inputs) {
    return ModelGraph.predictions(tf, data, model.outputs(variables.pass(), data, inputs));
  }

  private void addSignature(
      String name, Map<String, Operand<?>> inputs, Map<String, Operand<?>> outputs) {
    meta.putSignatureDef(name, signature(inputs, outputs));
  }

  static SignatureDef signature(Map<String, Operand<?>> inputs, Map<String, Operand<?>> outputs) {
    SignatureDef.Builder signature = SignatureDef.newBuilder().setMethodName(PREDICT_METHOD);
    inputs.forEach((key, tensor) -> signature.putInputs(key, info(tensor.asOutput())));
    outputs.forEach((key, tensor) -> signature.putOutputs(key, info(tensor.asOutput())));
    return signature.build();
  }

  private static TensorInfo info(Output<?> tensor) {
    TensorShapeProto.Builder shape =
        TensorShapeProto.newBuilder().setUnknownRank(tensor.shape().isUnknown());
    for (int i = 0; i < tensor.shape().numDimensions(); i++) {
      shape.addDimBuilder().setSize(tensor.shape().get(i));
    }
    return TensorInfo.newBuilder()
        .setName(tensor.name())
        .setDtype(tensor.dataType())
        .setTensorShape(shape)
        .build();
  }

  /** The contents of {@code saved_model.pb}. */
  byte[] toBytes() {
    return StableBytes.of(
        SavedModel.newBuilder()
            .setSavedModelSchemaVersion(1)
            .addMetaGraphs(meta.setGraphDef(graph.toGraphDef()))
            .build());
  }

  /**
   * Fills an empty folder.
   *
   * @param values the parameters, then the running averages
   */
  void write(Path dir, float[] values) throws IOException {
    Map<String, TFloat32> tensors = variables.tensors(values);
    try {
      ModelExport.writeFiles(dir, toBytes(), tensors);
    } finally {
      tensors.values().forEach(TFloat32::close);
    }
  }
}
