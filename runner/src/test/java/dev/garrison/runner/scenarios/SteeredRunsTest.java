package dev.garrison.runner.scenarios;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.Iterables;
import com.google.common.primitives.Floats;
import dev.garrison.aggregators.kernels.Vectors;
import dev.garrison.attacks.AttackTarget;
import dev.garrison.cluster.attack.ColludersModel;
import dev.garrison.core.Batch;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.UserException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.ToDoubleFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Attacks that know the model, in whole runs. */
class SteeredRunsTest {
  private static final String LEAST =
      "--dataset blobs,features:8,classes:4 --model jvm-logistic --nb-workers 7 --f 2 --nb-real-byz-workers 2 --byzantine-ids 0,1 --lr 0.3 ";
  private static final String HIDDEN = "hidden-backdoor,columns:(0=12,1=-12),target:1";

  @ParameterizedTest
  @ValueSource(
      strings = {
        "shrink",
        "rewind",
        "drift",
        "drift --codec rand-k --pre-aggregators server-momentum",
        "late-resonance,period:3,steps:1",
        "shrink-ascent",
        "hidden-label-flip",
        "absent-class",
        "absent-class --participation 6",
        "saved-label-flip,period:4",
        "saved-label-flip,period:4 --participation 6",
        HIDDEN,
        HIDDEN + ",blind:true",
        HIDDEN + ",blind:true --local-steps 2 --local-learning-rate 0.1",
        "shrink --codec rand-k --pre-aggregators server-momentum",
        HIDDEN + " --validation-share 0.2 --participation 6",
        HIDDEN + " --trainer asynchronous"
      })
  @Tag("gate")
  void resumeWithTheSameBits(String attack) {
    Stepper.assertResumes(
        LEAST + "--worker-momentum 0.9 --aggregator centered-clipping,tau:auto --attack " + attack);
  }

  @Test
  void shrinkKeepsTheOutputLayerSmallerThanSilenceDoes() {
    ToDoubleFunction<String> size =
        attack ->
            Vectors.squaredDistance(
                Stepper.train(LEAST + "--aggregator caf --attack " + attack, 40), new float[36]);
    assertTrue(size.applyAsDouble("shrink") < 0.8 * size.applyAsDouble("silent"));
  }

  @Test
  void blindAttackersDependOnNeitherTheHonestRowsNorTheDefence() {
    String blind = LEAST + "--attack " + HIDDEN + ",blind:true --aggregator ";
    assertEquals(
        firstForged(blind + "caf"),
        firstForged(blind + "median --local-attack noise --nb-local-byz-workers 2"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "ascent",
        "drift",
        "resonance",
        "late-resonance",
        "rewind",
        "shrink",
        "shrink-ascent",
        "hidden-label-flip",
        "absent-class",
        HIDDEN
      })
  @Tag("gate")
  void sendNoMoreThanTheDefenceAccepts(String attack) {
    String command =
        LEAST
            + "--pre-aggregators clipping,threshold:0.01 winsorize --aggregator caf --attack "
            + attack;
    assertTrue(norm(firstForged(command)) <= 0.01);
  }

  private static double norm(List<Float> row) {
    return Math.sqrt(row.stream().mapToDouble(value -> (double) value * value).sum());
  }

  private static List<Float> firstForged(String command) {
    try (Stepper run = new Stepper(command)) {
      List<Float> sent = new ArrayList<>();
      run.start()
          .trainer
          .advance((report, summary) ->
              sent.addAll(Floats.asList(run.trainer.proposals().orElseThrow().proposals().row(0))));
      assertTrue(sent.stream().anyMatch(value -> value != 0));
      return sent;
    }
  }

  @Test
  void theModelGivesTrueGradientsAndOnlyTheAttackersExamples() {
    try (Stepper run = new Stepper(LEAST + "--aggregator caf --attack shrink")) {
      float[] now = run.start().advance(2).model();
      ColludersModel model = run.parts.colludersModel();
      assertThrows(UserException.class, model::parameters);
      assertEquals(now.length, Iterables.getLast(model.layout()).to());
      assertArrayEquals(
          now,
          model.during(
              2,
              run.trainer.parameters(),
              0,
              0,
              Set.of(0, 1),
              () -> {
                assertThrows(IllegalArgumentException.class, () -> model.batch(2, 0));
                assertEquals(run.parts.experiment().train().size() / 7.0, model.examples(1), 1);
                float[] gradient = new float[now.length];
                float loss = model.gradient(now, model.batch(1, 5), gradient);
                float[] moved = now.clone();
                moved[3] += 1e-3f;
                assertEquals(
                    gradient[3],
                    (model.gradient(moved, model.batch(1, 5), new float[now.length]) - loss) / 1e-3,
                    5e-3);
                return model.parameters();
              }));
    }
  }

  @Test
  void theSquareCanLieAnywhereWithinTheImage() {
    try (Stepper run =
        new Stepper("--dataset digits --model jvm-logistic --nb-workers 3 --aggregator average")) {
      Batch batch = new Batch(run.parts.experiment().train().shape(), 1);
      ((AttackTarget) run.parts.attack("attack", PluginSpec.parse("hidden-backdoor,top:2,left:23")))
          .stamp(batch, 0);
      assertEquals(2 * 28 + 23, Floats.indexOf(batch.inputs(), 1));
      assertEquals(6 * 28 + 27, Floats.lastIndexOf(batch.inputs(), 1));
      assertThrows(
          UserException.class,
          () -> run.parts.attack("attack", PluginSpec.parse("hidden-backdoor,top:2,left:24")));
    }
  }

  @Test
  void peersRefuseThem() {
    Exception refused =
        assertThrows(
            UserException.class,
            () -> new Stepper(LEAST + "--trainer peer-to-peer --attack shrink").close());
    assertTrue(
        refused.getMessage().contains("shrink follows the updates of one server"),
        refused.getMessage());
  }
}
