package dev.garrison.experiments.imported;

import dev.garrison.experiments.Graphs;
import dev.garrison.experiments.ReplicaOptions;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.tensorflow.ConcreteFunction;
import org.tensorflow.Graph;
import org.tensorflow.Operand;
import org.tensorflow.SavedModelBundle;
import org.tensorflow.Session;
import org.tensorflow.SessionFunction;
import org.tensorflow.Signature;
import org.tensorflow.op.Ops;
import org.tensorflow.op.core.Placeholder;
import org.tensorflow.proto.DataType;
import org.tensorflow.proto.MetaGraphDef;
import org.tensorflow.proto.SavedModel;
import org.tensorflow.types.TFloat32;
import org.tensorflow.types.TInt64;
import org.tensorflow.types.family.TType;

/** Writes SavedModels whose signatures call functions, as those from Python do. */
public final class SavedModels {
  private SavedModels() {}

  /**
   * Writes one.
   *
   * @param dir does not exist yet
   * @param functions one for each signature
   */
  public static void write(Path dir, List<Function<Ops, Signature>> functions) {
    try (Graph graph = Graphs.empty();
        Session session = new Session(graph, ReplicaOptions.defaults().sessionConfig())) {
      Ops tf = Ops.create(graph);
      SavedModelBundle.Exporter exporter = SavedModelBundle.exporter(dir.toString());
      for (Function<Ops, Signature> function : functions) {
        exporter.withFunction(SessionFunction.create(call(tf, function), session));
      }
      exporter.export();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Signature call(Ops tf, Function<Ops, Signature> body) {
    try (ConcreteFunction function = ConcreteFunction.create(body)) {
      Signature inner = function.signature();
      Signature.Builder outer =
          Signature.builder(inner.key()).methodName("tensorflow/serving/predict");
      Map<String, Operand<?>> arguments = new HashMap<>();
      inner
          .getInputs()
          .forEach((name, tensor) -> {
            Class<? extends TType> type =
                tensor.dataType == DataType.DT_INT64 ? TInt64.class : TFloat32.class;
            Operand<?> argument =
                tf.withName(inner.key() + "_" + name)
                    .placeholder(type, Placeholder.shape(tensor.shape));
            arguments.put(name, argument);
            outer.input(name, argument);
          });
      function.call(tf, arguments).forEach(outer::output);
      return outer.build();
    }
  }

  /** Changes what a file says. */
  public static void change(Path dir, UnaryOperator<MetaGraphDef.Builder> change)
      throws IOException {
    Path file = dir.resolve("saved_model.pb");
    SavedModel.Builder model = SavedModel.parseFrom(Files.readAllBytes(file)).toBuilder();
    model.setMetaGraphs(0, change.apply(model.getMetaGraphs(0).toBuilder()));
    Files.write(file, model.build().toByteArray());
  }
}
