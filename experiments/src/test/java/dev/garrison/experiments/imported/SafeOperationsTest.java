package dev.garrison.experiments.imported;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import dev.garrison.core.DataShape;
import dev.garrison.core.Seed;
import dev.garrison.core.UserException;
import dev.garrison.experiments.Graphs;
import dev.garrison.experiments.ModelFile;
import dev.garrison.experiments.Replica;
import dev.garrison.experiments.ReplicaOptions;
import dev.garrison.experiments.schema.ArrayInputs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.BiFunction;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tensorflow.Graph;
import org.tensorflow.Operand;
import org.tensorflow.SavedModelBundle;
import org.tensorflow.Signature;
import org.tensorflow.op.Op;
import org.tensorflow.op.Ops;
import org.tensorflow.proto.SignatureDef;
import org.tensorflow.proto.TensorInfo;
import org.tensorflow.types.TFloat32;

class SafeOperationsTest {
  private static final DataShape DATA = new DataShape(ImmutableList.of(5), 3);
  private static final SoftmaxFunctions SOFTMAX = new SoftmaxFunctions(5, 3);

  @TempDir Path folder;
  private Path dir;
  private Path file;

  @BeforeEach
  void choose() {
    dir = folder.resolve("model");
    file = folder.resolve("written");
  }

  @Test
  void aFileIsNotWritten() {
    assertRefused(
        "operation WriteFile (node WriteFile of function FUNCTION) may use files, the network or what"
            + " earlier calls left",
        (tf, values) -> tf.io.writeFile(tf.constant(file.toString()), tf.constant("text")));
    assertFalse(Files.exists(file));
  }

  @Test
  void aFileIsNotRead() {
    assertRefused(
        "operation ReadFile (node ReadFile of function FUNCTION) may reach beyond the model",
        (tf, values) -> tf.io.readFile(tf.constant(file.toString())));
  }

  @Test
  void drawsNeedASeed() {
    assertRefused(
        "operation RandomUniform (node RandomUniform of function FUNCTION) draws without a seed",
        (tf, values) -> tf.random.randomUniform(tf.array(3), TFloat32.class));
  }

  @Test
  void variablesBelongToTheParameters() {
    assertRefused(
        "operation VarHandleOp (node VarHandleOp of function FUNCTION) has a variable: make it a part"
            + " of parameters or state",
        (tf, values) -> tf.varHandleOp(TFloat32.class, org.tensorflow.ndarray.Shape.of(3)));
  }

  @Test
  void textsBelongToAssertionsAlone() {
    assertRefused(
        "operation AsString (node AsString of function FUNCTION) works on values of type DT_STRING",
        (tf, values) -> tf.dtypes.asString(values));
    write((tf, values) -> tf.assertThat(tf.constant(true), List.of(tf.constant("wrong"), values)));
    load(false);
  }

  @Test
  void aTrustedModelMayDoAll() {
    write((tf, values) -> tf.io.writeFile(tf.constant(file.toString()), tf.constant("text")));
    ImportedModel model = load(true);
    assertFalse(Files.exists(file));
    try (Replica replica = new Replica(model, DATA, ReplicaOptions.defaults())) {
      replica.initialParameters(new Seed(1));
    }
    assertTrue(Files.exists(file));
  }

  @Test
  void whatSetsTheFileUpDoesNotRun() throws IOException {
    SavedModels.write(dir, List.of(SOFTMAX::gradient, SOFTMAX::evaluate));
    addFileWritingSetUp();

    try (Replica replica = new Replica(load(false), DATA, ReplicaOptions.defaults())) {
      replica.initialParameters(new Seed(1));
    }
    assertFalse(Files.exists(file));

    SavedModelBundle.load(dir.toString()).close();
    assertTrue(Files.exists(file), "TensorFlow's own loader runs it");
  }

  private void addFileWritingSetUp() throws IOException {
    try (Graph graph = Graphs.empty()) {
      Ops tf = Ops.create(graph);
      tf.withName("set_up").io.writeFile(tf.constant(file.toString()), tf.constant("text"));
      SavedModels.change(
          dir,
          model -> {
            model.getGraphDefBuilder().addAllNode(graph.toGraphDef().getNodeList());
            return model.putSignatureDef(
                "__saved_model_init_op",
                SignatureDef.newBuilder()
                    .putOutputs(
                        "__saved_model_init_op", TensorInfo.newBuilder().setName("set_up").build())
                    .build());
          });
    }
  }

  /** Writes a model whose first values come with something else, which runs before. */
  private void write(BiFunction<Ops, Operand<TFloat32>, Op> other) {
    SavedModels.write(
        dir,
        List.of(
            SOFTMAX::gradient,
            SOFTMAX::evaluate,
            tf -> {
              Operand<TFloat32> values = tf.fill(tf.array(SOFTMAX.dimension()), tf.constant(0.5f));
              Op first = other.apply(tf, values);
              return Signature.builder("initial")
                  .output("parameters", tf.withControlDependencies(List.of(first)).identity(values))
                  .build();
            }));
  }

  private void assertRefused(String objection, BiFunction<Ops, Operand<TFloat32>, Op> other) {
    write(other);
    UserException refusal = assertThrows(UserException.class, () -> load(false));
    assertEquals(
        "saved-model "
            + dir
            + ": signature initial: "
            + objection
            + "; trusted:true lets it run all the same",
        refusal.getMessage().replaceFirst("of function [^ )]+", "of function FUNCTION"));
  }

  private ImportedModel load(boolean trusted) {
    return ImportedModel.load(ModelFile.HERE, dir, trusted, DATA, new ArrayInputs(DATA.input()));
  }
}
