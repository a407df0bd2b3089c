package dev.garrison.runner.trainers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import dev.garrison.core.DataShape;
import dev.garrison.core.Plugin;
import dev.garrison.core.PluginRegistry;
import dev.garrison.experiments.Initializers;
import dev.garrison.experiments.Model;
import dev.garrison.experiments.Pass;
import dev.garrison.experiments.Replica;
import dev.garrison.experiments.Weight;
import dev.garrison.runner.cli.Request;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.scenarios.OwnNet;
import dev.garrison.runner.training.Kinds;
import dev.garrison.runner.training.ProbedModel;
import dev.garrison.runner.training.Training;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tensorflow.Operand;
import org.tensorflow.types.TFloat32;

class KeptModelTest {
  private static final PluginRegistry BUNDLED = PluginRegistry.load(Kinds.ALL, List.of());

  /** No gradient reaches its weights, of which the check warns. */
  @Plugin(name = "signs", summary = "the signs of a linear model")
  public static final class Signs implements Model {
    @Override
    public boolean fits(DataShape data) {
      return true;
    }

    @Override
    public ImmutableList<Weight> weights(DataShape data) {
      return ImmutableList.of(
          new Weight(
              "w", ImmutableList.of(data.features(), data.classes()), Initializers.heNormal(4)));
    }

    @Override
    public Operand<TFloat32> outputs(Pass pass, DataShape data, Operand<TFloat32> inputs) {
      return pass.tf().math.sign(pass.tf().linalg.matMul(inputs, pass.weight()));
    }
  }

  private record Made(Replica replica, List<Map<String, Double>> scores, List<String> warnings) {}

  private static Made train(PluginRegistry registry, String options) {
    String words =
        "--dataset blobs --aggregator median --nb-workers 3 --f 1 --lr 0.1 --max-step 6"
            + " --evaluation-delta 2 --evaluation-period -1 --checkpoint-dir - --no-progress ";
    RunConfig config = RunConfig.of(Request.arguments((words + options).split(" ")));
    try (Training training = Training.prepare(registry, config, new StopSignal(), 0)) {
      Map<String, Double> last = training.scores(training.run());
      try (ProbedModel model = training.probedModel()) {
        return new Made(
            model.parts().replica(),
            List.of(last, training.bestScores()),
            training.outcome().warnings());
      }
    }
  }

  @Test
  void aLaterRunTakesTheModelAndGetsItsOwnScores() {
    try (KeptModel kept = new KeptModel()) {
      Made first = train(kept.attachTo(BUNDLED), "--model mlp");
      String attacked = "--model mlp --nb-real-byz-workers 1 --attack little";
      Made second = train(kept.attachTo(BUNDLED), attacked);
      assertSame(first.replica(), second.replica());
      assertNotEquals(first.scores(), second.scores());
      assertEquals(train(BUNDLED, attacked).scores(), second.scores());
    }
  }

  @Test
  void otherArgumentsOrPenaltiesGetAnotherModel() {
    try (KeptModel kept = new KeptModel()) {
      for (String options :
          List.of(
              "--model mlp,hidden:4",
              "--model mlp,hidden:5",
              "--model mlp,hidden:5 --l2-regularize 1")) {
        assertEquals(
            train(BUNDLED, options).scores(), train(kept.attachTo(BUNDLED), options).scores());
      }
    }
  }

  @Test
  void aModelWhoseGraphChangesIsBuiltAgain(@TempDir Path folder) throws IOException {
    OwnNet net = new OwnNet(folder);
    try (PluginRegistry plugins = PluginRegistry.load(Kinds.ALL, net.places());
        KeptModel kept = new KeptModel()) {
      PluginRegistry registry = kept.attachTo(plugins);
      Made first = train(registry, "--model own-net");
      assertSame(first.replica(), train(registry, "--model own-net").replica());
      net.editSetting();
      Made edited = train(registry, "--model own-net");
      assertNotSame(first.replica(), edited.replica());
      assertNotEquals(first.scores(), edited.scores());
    }
  }

  @Test
  void everyRunGetsTheWarningsOfTheCheck() {
    try (KeptModel kept = new KeptModel()) {
      String options = "--model " + Signs.class.getName();
      Made first = train(kept.attachTo(BUNDLED), options);
      Made second = train(kept.attachTo(BUNDLED), options);
      assertSame(first.replica(), second.replica());
      assertEquals(first.warnings(), second.warnings());
      assertTrue(second.warnings().toString().contains("no gradient reaches"), second.toString());
    }
  }
}
