package dev.garrison.runner.training;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.core.OptionValues;
import dev.garrison.core.state.State;
import dev.garrison.experiments.Parameters;
import dev.garrison.runner.config.Selection;
import dev.garrison.runner.notes.RunNotes;
import dev.garrison.runner.state.Checkpoint;
import dev.garrison.runner.trainers.DivergedException;
import dev.garrison.runner.validation.MedianChange;
import dev.garrison.runner.weights.BestModel;
import dev.garrison.runner.weights.StoredModel;
import dev.garrison.sites.federation.SiteLoss;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** Sites choose among models, each of which is the number of its step. */
class SiteSelectionTest {
  private static final double[] LIES = {
    Double.NaN,
    Double.NEGATIVE_INFINITY,
    Double.POSITIVE_INFINITY,
    -Double.MAX_VALUE,
    Double.MAX_VALUE,
    0,
    1.5,
    2.5
  };

  /** Sites from this number on reconnect at every other request. */
  private static final int LIAR = 100;

  private int requests;
  private final RunNotes notes = new RunNotes();

  /** The kept step and the last one, of a run of up to 40 that resumes at every third. */
  private List<Long> run(int f, LongFunction<Map<Integer, Double>> losses) {
    OptionValues options =
        OptionValues.none()
            .with("early-stopping", 5)
            .with("validation-delta", 1)
            .with("keep-best", List.of());
    MedianChange.Losses sites =
        (step, model) -> {
          int call = requests++ / 2;
          return losses.apply((long) StoredModel.flatten(model)[0]).entrySet().stream()
              .map(one ->
                  new SiteLoss(
                      one.getKey(),
                      List.of(one.getKey(), one.getKey() < LIAR ? 0 : call),
                      one.getValue()))
              .toList();
        };
    Supplier<ModelSelection> fresh =
        () ->
            new ModelSelection(
                Selection.read(options), Optional.of(new MedianChange(sites, f, notes, "sites")));
    ModelSelection selection = fresh.get();
    long step = 0;
    while (step < 40 && !selection.stopsAt(step)) {
      step++;
      try (Parameters model = Parameters.copyOf(new float[] {(float) step})) {
        selection.step(step, () -> model, false);
      }
      if (step % 3 == 0) {
        Checkpoint.Builder saved = Checkpoint.builder(step, "");
        saved.putAll(selection.addTo(new State()));
        selection = fresh.get();
        try (Checkpoint checkpoint = saved.build()) {
          selection.restore(checkpoint);
        }
      }
    }
    return List.of(selection.kept().map(BestModel::step).orElse(step), step);
  }

  @Test
  void theHonestSitesBoundTheKeptStepWhateverLiarsSendOrWithhold() {
    for (int seed = 0; seed < 300; seed++) {
      SplittableRandom random = new SplittableRandom(seed);
      int f = random.nextInt(1, 4);
      int[] optima = random.ints(random.nextInt(f + 1, 8), 12, 13 + seed % 4).sorted().toArray();
      List<Long> result =
          run(
              f,
              step -> {
                Map<Integer, Double> losses = new HashMap<>();
                // The sites' levels differ by far more than their steps do
                for (int site = 0; site < optima.length; site++) {
                  losses.put(site, site + 0.001 * Math.abs(step - optima[site]));
                }
                for (int liar = 0; liar < f; liar++) {
                  if (random.nextInt(4) > 0) {
                    losses.put(LIAR + liar, LIES[random.nextInt(LIES.length)]);
                  }
                }
                return losses;
              });

      int latest = optima[optima.length - 1];
      assertTrue(
          result.get(0) >= optima[0] && result.get(0) <= latest && result.get(1) < 40,
          "seed " + seed + ": " + result);
    }
  }

  @Test
  void aLiarThatAnswersAloneNeitherChoosesNorStops() {
    assertEquals(
        List.of(30L, 35L),
        run(
            1,
            step -> {
              double loss = (double) Math.abs(step - 30);
              return step > 3 && step < 20
                  ? Map.of(LIAR, step == 9 ? -1.0 : 99.0)
                  : Map.of(0, loss, 1, loss, LIAR, 0.0);
            }));
    assertTrue(
        notes.warnings().get(0).startsWith("step 4: validation losses came from 1 of the sites"));
  }

  @Test
  void aLiarCannotLeadTheRunUphillBySidingWithEachHonestSiteInTurn() {
    // Each step is better than the one before for one honest site, but step 3 is worse than 1 for
    // both
    assertEquals(
        List.of(2L, 7L),
        run(
            1,
            step ->
                Map.of(0, step + 2.0 * (step % 2), 1, step - 2.0 * (step % 2), 2, -1.0 * step)));
  }

  @Test
  void lossesOnExamplesThatChangedDuringAResumeDoNotCount() {
    assertEquals(
        List.of(9L, 14L),
        run(0, step -> Map.of(0, Math.abs(step - 9) + (requests > 3 ? 50.0 : 0))));
  }

  @Test
  void withoutAnyLossesTheLastModelIsTheResult() {
    assertEquals(List.of(40L, 40L), run(0, step -> Map.of()));
  }

  @Test
  void mostSitesWithoutAFiniteLossMeanADivergence() {
    assertThrows(
        DivergedException.class,
        () -> run(1, step -> Map.of(0, Double.NaN, 1, Double.NaN, 2, 1.0)));
  }
}
