package dev.garrison.experiments.bundled;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.core.UserException;
import dev.garrison.experiments.DataFingerprint;
import dev.garrison.experiments.Experiment;
import dev.garrison.experiments.Replica;
import dev.garrison.experiments.ReplicaOptions;
import dev.garrison.experiments.datasets.Pictures;
import dev.garrison.experiments.imported.SavedModels;
import dev.garrison.experiments.imported.SoftmaxFunctions;
import dev.garrison.experiments.partitions.Sorted;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tensorflow.Operand;
import org.tensorflow.Signature;
import org.tensorflow.ndarray.Shape;
import org.tensorflow.op.Ops;
import org.tensorflow.op.core.Placeholder;
import org.tensorflow.types.TFloat32;

class SavedModelTest {
  /** As for logreg. */
  private static final SoftmaxFunctions SOFTMAX = new SoftmaxFunctions(20, 2);

  @TempDir Path folder;
  private Experiments experiments;

  @BeforeEach
  void open() throws URISyntaxException {
    experiments = new Experiments();
  }

  @AfterEach
  void close() {
    experiments.close();
  }

  @Test
  void takesDataPartitionAndBatchSizesOfAnotherExperiment() {
    write("model", SOFTMAX::initial);
    Experiment other = experiments.create("logreg");
    Experiment experiment =
        experiments.create(
            spec("model", "(logreg,batch-size:7,eval-batch-size:9,partition:sorted)"));

    assertEquals(7, experiment.batchSize());
    assertEquals(9, experiment.evalBatchSize());
    assertInstanceOf(Sorted.class, experiment.partition());
    assertEquals(other.fingerprint().train(), experiment.fingerprint().train());
    assertEquals(other.fingerprint().test(), experiment.fingerprint().test());
    tryOut(experiment);
  }

  @Test
  void anotherModelHasAnotherFingerprint() throws IOException {
    write("one", SOFTMAX::initial);
    write("other", SOFTMAX::initial);
    Files.createDirectory(folder.resolve("same"));
    Files.copy(folder.resolve("one/saved_model.pb"), folder.resolve("same/saved_model.pb"));
    DataFingerprint one = experiments.create(spec("one", "logreg")).fingerprint();

    assertEquals(Optional.empty(), difference(one, "same"));
    assertEquals(
        Optional.of("the model's file is another one here than there"), difference(one, "other"));
    assertEquals(one, DataFingerprint.parse(one.toJson().toString()));
  }

  @Test
  void refusesAModelWhoseOperationRejectsItsArgument() {
    write(
        "bad", tf -> initial(tf, tf.debugging.checkNumerics(tf.math.log(tf.constant(0f)), "log")));
    Experiment experiment = experiments.create(spec("bad", "logreg") + ",trusted:true");
    String message = assertThrows(UserException.class, () -> tryOut(experiment)).getMessage();
    assertTrue(message.startsWith("saved-model: signature initial cannot be computed: "), message);
  }

  @Test
  void refusesResultsThatAreNotFinite() {
    write("log", tf -> initial(tf, tf.math.log(tf.constant(0f))));
    assertRefused("log", "initial parameters: not finite, -Infinity");

    // The sum of the products overflows
    write("large", tf -> initial(tf, tf.constant(1e38f)));
    assertRefused("large", "loss, gradient or state of gradient: not finite, NaN");
  }

  @Test
  void refusesGradientsThatDifferFromCallToCall() {
    SavedModels.write(
        folder.resolve("drawing"), List.of(SavedModelTest::drawingGradient, SOFTMAX::evaluate));
    Experiment experiment = experiments.create(spec("drawing", "logreg") + ",trusted:true");
    assertEquals(
        "saved-model: signature gradient: two calls with the same inputs differ",
        assertThrows(UserException.class, () -> tryOut(experiment)).getMessage());
  }

  @Test
  void onlyTheImportedModelHasToFitTheData() throws IOException {
    Path images = Files.createDirectory(folder.resolve("images"));
    Pictures.writeSlim(images, "cats", 2, 1);
    String data = "slim-data,image-size:8,data-dir:" + images;
    assertThrows(UserException.class, () -> experiments.create(data).model());
    SavedModels.write(
        folder.resolve("small"),
        List.of(
            tf -> onImages(tf, "gradient").output("gradient", tf.constant(new float[42])).build(),
            tf -> onImages(tf, "evaluate").output("correct", tf.constant(0)).build()));
    Experiment experiment = experiments.create(spec("small", "(" + data + ")"));
    assertTrue(experiment.model().fits(experiment.train().shape()));
    assertEquals(experiments.create(data).schema(), experiment.schema());
  }

  private static Signature.Builder onImages(Ops tf, String name) {
    return Signature.builder(name)
        .input("parameters", floats(tf, 42))
        .input("inputs", floats(tf, -1, 8, 8, 3))
        .input("targets", floats(tf, -1))
        .output("loss", tf.constant(0f));
  }

  private static Signature drawingGradient(Ops tf) {
    Operand<TFloat32> parameters = floats(tf, 42);
    return Signature.builder("gradient")
        .input("parameters", parameters)
        .input("inputs", floats(tf, -1, 20))
        .input("targets", floats(tf, -1))
        .output("loss", tf.reduceSum(parameters, tf.constant(0)))
        .output("gradient", tf.random.randomUniform(tf.array(42), TFloat32.class))
        .build();
  }

  private static Operand<TFloat32> floats(Ops tf, long... sizes) {
    return tf.placeholder(TFloat32.class, Placeholder.shape(Shape.of(sizes)));
  }

  private void assertRefused(String name, String problem) {
    Experiment experiment = experiments.create(spec(name, "logreg"));
    assertEquals(
        "saved-model: " + problem,
        assertThrows(UserException.class, () -> tryOut(experiment)).getMessage());
  }

  private Optional<String> difference(DataFingerprint one, String name) {
    return experiments.create(spec(name, "logreg")).fingerprint().difference(one, "here", "there");
  }

  private static void tryOut(Experiment experiment) {
    try (Replica replica =
        new Replica(experiment.model(), experiment.train().shape(), ReplicaOptions.defaults())) {
      experiment.tryOut(replica);
    }
  }

  private static Signature initial(Ops tf, Operand<TFloat32> value) {
    return Signature.builder("initial").output("parameters", tf.fill(tf.array(42), value)).build();
  }

  private String spec(String name, String data) {
    return "saved-model,path:" + folder.resolve(name) + ",data:" + data;
  }

  private void write(String name, Function<Ops, Signature> initial) {
    SavedModels.write(folder.resolve(name), List.of(SOFTMAX::gradient, SOFTMAX::evaluate, initial));
  }
}
