package dev.garrison.experiments.imported;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import dev.garrison.core.Batch;
import dev.garrison.core.DataShape;
import dev.garrison.core.Seed;
import dev.garrison.core.UserException;
import dev.garrison.core.files.KerasFiles;
import dev.garrison.experiments.Evaluation;
import dev.garrison.experiments.GradientComputer;
import dev.garrison.experiments.Model;
import dev.garrison.experiments.ModelExport;
import dev.garrison.experiments.ModelFile;
import dev.garrison.experiments.Parameters;
import dev.garrison.experiments.Replica;
import dev.garrison.experiments.ReplicaOptions;
import dev.garrison.experiments.Samples;
import dev.garrison.experiments.models.Logistic;
import dev.garrison.experiments.schema.ArrayInputs;
import dev.garrison.experiments.schema.ImageInputs;
import dev.garrison.experiments.schema.Scaling;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tensorflow.Result;
import org.tensorflow.SavedModelBundle;
import org.tensorflow.Signature;
import org.tensorflow.ndarray.Shape;
import org.tensorflow.ndarray.buffer.DataBuffers;
import org.tensorflow.op.Ops;
import org.tensorflow.types.TFloat32;

class ImportedModelTest {
  private static final DataShape DATA = new DataShape(ImmutableList.of(5), 3);
  private static final SoftmaxFunctions SOFTMAX = new SoftmaxFunctions(5, 3);
  private static final Seed SEED = new Seed(7);

  /** Both add the same products of values around 1, in another order. */
  private static final float ROUNDING = 1e-6f;

  @TempDir Path folder;
  private Path dir;

  @BeforeEach
  void choose() {
    dir = folder.resolve("model");
  }

  @Test
  void computesWhatTheBuiltInModelComputes() {
    write(SOFTMAX::gradient, SOFTMAX::evaluate);
    ReplicaOptions options = new ReplicaOptions(1, false, 0.01, 0.02);
    Samples samples = new Samples(DATA, 20, 3);
    try (Replica builtIn = new Replica(new Logistic(), DATA, options);
        Replica imported = new Replica(load(), DATA, options);
        Parameters parameters = Parameters.copyOf(builtIn.initialParameters(SEED))) {
      assertEquals(builtIn.dimension(), imported.dimension());
      assertArrayEquals(
          gradient(builtIn, parameters, samples.batch()),
          gradient(imported, parameters, samples.batch()),
          ROUNDING);

      Evaluation expected = builtIn.evaluate(parameters, samples, 8);
      Evaluation got = imported.evaluate(parameters, samples, 8);
      assertEquals(expected.loss(), got.loss(), ROUNDING);
      assertEquals(expected.accuracy(), got.accuracy());
    }
  }

  @Test
  void beginsWithWhatTheFileSays() {
    write(SOFTMAX::gradient, SOFTMAX::evaluate, SOFTMAX::initial);
    try (Replica replica = new Replica(load(), DATA, ReplicaOptions.defaults())) {
      float[] parameters = replica.initialParameters(SEED);
      assertEquals(SOFTMAX.dimension(), parameters.length);
      for (float value : parameters) {
        assertEquals(0.25f, value);
      }
    }
  }

  @Test
  void beginsWithSmallValuesIfTheFileSaysNothing() {
    write(SOFTMAX::gradient, SOFTMAX::evaluate);
    try (Replica replica = new Replica(load(), DATA, ReplicaOptions.defaults())) {
      float[] parameters = replica.initialParameters(SEED);
      assertArrayEquals(parameters, replica.initialParameters(SEED));
      assertNotEquals(parameters[0], replica.initialParameters(new Seed(8))[0]);
      for (float value : parameters) {
        // Six standard deviations
        assertTrue(value != 0 && Math.abs(value) < 0.3, "value " + value);
      }
    }
  }

  @Test
  void isExportedWithItsOutputs() {
    write(SOFTMAX::gradient, SOFTMAX::evaluate);
    Path exported = folder.resolve("exported");
    Batch batch = new Samples(DATA, 6, 3).batch();
    try (Replica builtIn = new Replica(new Logistic(), DATA, ReplicaOptions.defaults());
        Parameters parameters = Parameters.copyOf(builtIn.initialParameters(SEED))) {
      Model model = load();
      ModelExport.check(exported, model);
      ModelExport.savedModel(exported, model, DATA, parameters);
      try (SavedModelBundle bundle = SavedModelBundle.load(exported.toString());
          TFloat32 inputs =
              TFloat32.tensorOf(Shape.of(6, 5), DataBuffers.of(batch.inputs(), true, false));
          Result result = bundle.call(Map.of(ModelExport.INPUT, inputs))) {
        float[] got = new float[18];
        result.get(0).asRawTensor().data().asFloats().read(got);
        assertArrayEquals(builtIn.predict(parameters, batch), got, ROUNDING);
      }
    }
  }

  @Test
  void isNotExportedWithoutOutputs() throws IOException {
    write(SOFTMAX::gradient, SOFTMAX::evaluate);
    SavedModels.change(
        dir,
        file -> {
          file.putSignatureDef(
              "evaluate",
              file.getSignatureDefOrThrow("evaluate").toBuilder().removeOutputs("outputs").build());
          return file;
        });
    Model model = load();
    Path exported = folder.resolve("exported");
    UserException refusal =
        assertThrows(UserException.class, () -> ModelExport.check(exported, model));
    assertEquals(
        "--export-dir " + exported + ": the model has no outputs, only losses and gradients",
        refusal.getMessage());
  }

  @Test
  void saysWhatIsMissing() {
    assertRefused("saved_model.pb: cannot be read: no such file or folder");
    write(SOFTMAX::gradient);
    assertRefused("no signature evaluate; the file has gradient");
  }

  @Test
  void refusesAFileThatIsSomethingElse() throws IOException {
    Files.createDirectory(dir);
    Files.writeString(dir.resolve("saved_model.pb"), "text");
    assertRefused("saved_model.pb: not a SavedModel");
  }

  @Test
  void refusesAModelForOtherData() {
    write(new SoftmaxFunctions(6, 3)::gradient, SOFTMAX::evaluate);
    assertRefused("signature gradient: input inputs: expected float [?, 5], got float [?, 6]");
  }

  @Test
  void tellsHowToExportFromKeras() throws IOException {
    write(SOFTMAX::evaluate);
    SavedModels.change(
        dir,
        file -> file.putSignatureDef("serving_default", file.getSignatureDefOrThrow("evaluate")));
    assertRefused("only predicts, and has no signature gradient; " + KerasFiles.REMEDY);
    dir = Files.createFile(folder.resolve("net.keras"));
    assertRefused("a Keras file is no SavedModel; " + KerasFiles.REMEDY);
  }

  @Test
  void rawInputsAreFlatPixelsFrom0To255() throws IOException {
    write(SOFTMAX::gradient, SOFTMAX::evaluate);
    ImportedModel plain = load();
    SavedModels.change(
        dir,
        file -> {
          var signature = file.getSignatureDefOrThrow("gradient").toBuilder();
          signature
              .putInputs("raw_inputs", signature.getInputsOrThrow("inputs"))
              .removeInputs("inputs");
          return file.putSignatureDef("gradient", signature.build());
        });
    ImageInputs images =
        new ImageInputs(
            1,
            5,
            ImmutableList.of(new Scaling(2 / 255.0, 4 / 255.0)),
            ImageInputs.Resize.NONE,
            false);
    DataShape shape = new DataShape(images.shape(), 3);
    Batch pixels = new Batch(DATA, 1);
    Batch scaled = new Batch(shape, 1);
    for (int i = 0; i < 5; i++) {
      pixels.inputs()[i] = i;
      scaled.inputs()[i] = (i - 2) / 4f;
    }
    try (Replica expected = new Replica(plain, DATA, ReplicaOptions.defaults());
        Replica raw =
            new Replica(
                ImportedModel.load(ModelFile.HERE, dir, false, shape, images),
                shape,
                ReplicaOptions.defaults());
        Parameters parameters = Parameters.copyOf(expected.initialParameters(SEED))) {
      assertArrayEquals(gradient(expected, parameters, pixels), gradient(raw, parameters, scaled));
    }
  }

  @Test
  void realValuesAreNoClassNumbers() {
    write(SOFTMAX::gradient, SOFTMAX::evaluate);
    DataShape values = new DataShape(ImmutableList.of(5), 0);
    assertEquals(
        "saved-model "
            + dir
            + ": signature gradient: input targets: expected float [?], got int64 [?]",
        assertThrows(
                UserException.class,
                () ->
                    ImportedModel.load(
                        ModelFile.HERE, dir, false, values, new ArrayInputs(values.input())))
            .getMessage());
  }

  @Test
  void refusesSignaturesThatDisagree() {
    write(SOFTMAX::gradient, new SoftmaxFunctions(5, 4)::evaluate);
    assertRefused("signature evaluate: input parameters: expected float [18], got float [24]");
  }

  @Test
  void refusesAFixedNumberOfExamples() throws IOException {
    write(SOFTMAX::gradient, SOFTMAX::evaluate);
    SavedModels.change(
        dir,
        file -> {
          var signature = file.getSignatureDefOrThrow("gradient").toBuilder();
          var inputs = signature.getInputsOrThrow("inputs").toBuilder();
          inputs.getTensorShapeBuilder().getDimBuilder(0).setSize(32);
          return file.putSignatureDef(
              "gradient", signature.putInputs("inputs", inputs.build()).build());
        });
    assertRefused(
        "signature gradient: input inputs: expected any number of examples, got float [32, 5]");
  }

  private float[] gradient(Replica replica, Parameters parameters, Batch batch) {
    float[] gradient = new float[replica.dimension() + 1];
    float[] out = new float[replica.dimension()];
    try (GradientComputer lane = replica.lane(batch.size())) {
      gradient[out.length] = lane.gradient(parameters, batch, SEED, out);
    }
    System.arraycopy(out, 0, gradient, 0, out.length);
    return gradient;
  }

  private void assertRefused(String problem) {
    UserException refusal = assertThrows(UserException.class, this::load);
    assertEquals("saved-model " + dir + ": " + problem, refusal.getMessage());
  }

  private ImportedModel load() {
    return ImportedModel.load(ModelFile.HERE, dir, false, DATA, new ArrayInputs(DATA.input()));
  }

  @SafeVarargs
  private void write(Function<Ops, Signature>... functions) {
    SavedModels.write(dir, List.of(functions));
  }
}
