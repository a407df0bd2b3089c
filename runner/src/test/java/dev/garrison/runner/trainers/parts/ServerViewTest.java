package dev.garrison.runner.trainers.parts;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.aggregators.Aggregator;
import dev.garrison.aggregators.Proposals;
import dev.garrison.aggregators.ServerParameters;
import dev.garrison.aggregators.TrustedGradient;
import dev.garrison.aggregators.WorkerIds;
import dev.garrison.attacks.AdversaryView;
import dev.garrison.attacks.ColludingAttack;
import dev.garrison.attacks.KnownModel;
import dev.garrison.core.ParameterRanges;
import dev.garrison.core.Plugin;
import dev.garrison.core.UserException;
import dev.garrison.runner.scenarios.Stepper;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a user's rule sees of the server under each trainer, and {@code zeno} on top of that. */
@Tag("gate")
class ServerViewTest {
  private static final String RUN =
      "--dataset blobs --model logistic --nb-workers 7 --f 1 --learning-rate exponential,initial-rate:0.5,decay-step:1,decay-rate:0.5 ";

  private static float rate(long step) {
    return Math.scalb(0.5f, (int) -step);
  }

  /** Checks the server's answers against each other, and follows the trusted gradient. */
  @Plugin(name = "inspecting", summary = "checks what it sees")
  public record Inspecting(
      ServerParameters server, TrustedGradient trusted, ParameterRanges ranges, WorkerIds ids)
      implements Aggregator {
    @Override
    public void aggregate(Proposals proposals, float[] out) {
      assertEquals(7, ids.count());
      assertEquals(rate(proposals.step()), server.rate());
      assertEquals(ranges.of(out.length).size(), ranges.layout(out.length).size());
      assertTrue(ranges.layout(out.length).get(0).name().endsWith("/kernel"));
      float[] x = new float[out.length];
      server.copyTo(x);
      float[] own = new float[out.length];
      float loss = trusted.gradient(x, own);
      IntStream.range(0, 2).parallel().forEach(k -> assertEquals(loss, trusted.loss(x)));
      assertThrows(IllegalArgumentException.class, () -> trusted.loss(new float[1]));

      // Only the last bias moves, so no ReLU changes sides.
      int last = x.length - 1;
      x[last] += 1;
      trusted.gradient(x, out);
      x[last] += 0.01f;
      float above = trusted.loss(x);
      x[last] -= 0.02f;
      // The quotient magnifies the rounding of two float losses fiftyfold.
      assertEquals(out[last], (above - trusted.loss(x)) / 0.02, 1e-3);
      assertNotEquals(own[last], out[last]);

      trusted.compute(proposals.step(), out);
      assertArrayEquals(own, out);
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "--participation 3",
        "--trainer asynchronous --buffer 3",
        "--trainer replicated-servers --nb-real-byz-workers 1 --attack optimal-little",
        "--codec rand-k",
        "--pre-aggregators bucketing --l2-regularize 0.1",
        "--dataset digits --model cnn-norm --batch-size 2 --trusted-examples 4"
      })
  void everyServerShowsItsModel(String options) {
    String run =
        options.contains("--model") ? RUN.replace("--dataset blobs --model logistic ", "") : RUN;
    try (Stepper stepper =
        new Stepper(run + "--aggregator " + Inspecting.class.getName() + " " + options)) {
      float[] before = stepper.start().model();
      assertFalse(Arrays.equals(before, stepper.advance(2).model()));
    }
  }

  @Test
  void rulesGetTheLayoutThatAttacksGet() {
    try (Stepper run = new Stepper(RUN + "--aggregator median")) {
      assertEquals(
          run.parts.colludersModel().layout().stream()
              .map(t -> new ParameterRanges.Tensor(t.name(), t.shape(), t.from(), t.to()))
              .toList(),
          run.parts.ranges().layout(run.parts.replica().dimension()));
    }
  }

  /** Replaces the model with zeros under the average, which needs the exact rate. */
  @Plugin(name = "erasing", summary = "model replacement")
  public record Erasing(KnownModel model) implements ColludingAttack {
    @Override
    public void forge(AdversaryView view, float[][] forged) {
      assertEquals(rate(view.honest().step()), model.rate());
      for (int j = 0; j < forged[0].length; j++) {
        forged[0][j] =
            view.honest().step() * view.cohort().n() * model.parameters()[j] / model.rate();
        for (float[] row : view.honest().rows()) {
          forged[0][j] -= row[j];
        }
      }
    }
  }

  @Test
  void anAttackGetsTheRate() {
    String attacked = RUN + "--nb-real-byz-workers 1 --attack " + Erasing.class.getName();
    float[] model = Stepper.train(attacked.replace("logistic", "mlp") + " --aggregator average", 2);
    // Sums of seven floats round.
    assertArrayEquals(new float[model.length], model, 1e-5f);
    Stepper.train(attacked + " --trainer ensemble", 2);
  }

  /** Asks before there is a model. */
  @Plugin(name = "hasty", summary = "asks in its constructor")
  public static final class Hasty implements Aggregator {
    private final float rate;

    public Hasty(ServerParameters server) {
      rate = server.rate();
    }

    @Override
    public void aggregate(Proposals proposals, float[] out) {
      Arrays.fill(out, rate);
    }
  }

  /** Asks for the attackers' type. */
  @Plugin(name = "mistaken", summary = "wants a loss")
  public record Mistaken(KnownModel model) implements Aggregator {
    @Override
    public void aggregate(Proposals proposals, float[] out) {
      model.update(0, 0, out);
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "--aggregator dev.garrison.runner.trainers.parts.ServerViewTest$Hasty | ServerParameters before the first step",
        "--aggregator dev.garrison.runner.trainers.parts.ServerViewTest$Mistaken | for a loss, TrustedGradient",
        "--trainer peer-to-peer,algorithm:(robust,rule:zeno) | zeno: needs the server's parameters",
        "--aggregator gas,rule:zeno | zeno: needs the server's parameters"
      })
  void whatCannotBeServedIsRefusedByName(String options, String expected) {
    String message =
        assertThrows(UserException.class, () -> Stepper.train(RUN + options, 1)).getMessage();
    assertTrue(message.contains(expected), message);
  }

  private static double accuracy(String options) {
    try (Stepper run =
        new Stepper("--dataset blobs --model logistic --nb-workers 10 --lr 0.3 " + options)) {
      run.start().advance(40);
      return run.parts
          .replica()
          .evaluate(run.trainer.parameters(), run.parts.experiment().test(), 500)
          .accuracy()
          .orElseThrow();
    }
  }

  @Test
  void zenoLearnsWhereSevenOfTenWorkersLie() {
    double clean = accuracy("--aggregator average");
    for (String attack : List.of("sign-flip", "label-flip", "random", "huge", "nan")) {
      double attacked =
          accuracy("--aggregator zeno --f 7 --nb-real-byz-workers 7 --attack " + attack);
      // Three honest batches are noisier than ten.
      assertTrue(attacked > clean - 0.05, attack + ": " + attacked + " against " + clean);
    }
    assertTrue(
        accuracy("--aggregator median --f 4 --nb-real-byz-workers 7 --attack sign-flip")
            < clean / 2);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "--attack optimal-little",
        "--attack sign-flip --trainer replicated-servers",
        "--attack label-flip --participation 4 --local-steps 2 --local-learning-rate 0.1"
      })
  void zenoResumesWithTheSameBits(String options) {
    Stepper.assertResumes(RUN + "--aggregator zeno --nb-real-byz-workers 1 " + options);
  }
}
