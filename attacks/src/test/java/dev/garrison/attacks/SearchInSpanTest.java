package dev.garrison.attacks;

import static dev.garrison.attacks.Defences.COHORT;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import dev.garrison.aggregators.Aggregator;
import dev.garrison.aggregators.Proposals;
import dev.garrison.aggregators.RotationEquivariant;
import dev.garrison.aggregators.Rules;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The search on the real rows is the oracle of the search in their span. */
class SearchInSpanTest {
  private static final int D = 500;
  private static final int SEEDS = 10;

  private static Aggregator rule(String spec) {
    return Rules.of(spec, COHORT.n(), COHORT.f());
  }

  private static KnownDefence withTwin(String spec) {
    return new KnownDefence(rule(spec), () -> rule(spec));
  }

  private static float[] forged(String attack, KnownDefence defence, float[][] honest) {
    float[][] forged = new float[COHORT.f()][honest[0].length];
    ((ColludingAttack) AttackPlugins.create(attack))
        .forge(Views.of(Proposals.of(honest), COHORT, defence), forged);
    return forged[0];
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "average",
        "krum",
        "multi-krum",
        "geometric-median",
        "cge",
        "caf",
        "smea",
        "minimum-diameter-averaging",
        "clustering",
        "arc nnm multi-krum",
        "bucketing,size:2 average",
        "clipping,threshold:30 nnm rfa,start:zero,nu:0.1"
      })
  void doesAsMuchHarmWithOneRunOnTheRealRows(String spec) {
    for (String attack : List.of("optimal-little", "optimal-empire")) {
      double ratios = 0;
      for (long seed = 0; seed < SEEDS; seed++) {
        float[][] honest = Defences.honest(seed, 8, D);
        KnownDefence defence = withTwin(spec);
        float[] quick = forged(attack, defence, honest);
        float[] slow = Defences.forge(attack, rule(spec), honest)[0];
        double ratio =
            Defences.harm(rule(spec), honest, c -> quick[c])
                / Defences.harm(rule(spec), honest, c -> slow[c]);
        String where = "%s, seed %d: %g".formatted(attack, seed, ratio);
        // Rounding decides between tries of equal harm, like z and −z against Krum.
        // The two searches then refine different peaks, and either may find the higher one
        assertEquals(1, ratio, 0.1, where);
        assertEquals(20, defence.twin().orElseThrow().runs(), where);
        assertEquals(21, defence.runs(), where);
        ratios += ratio;
      }
      assertTrue(ratios / SEEDS >= 0.99, attack + ": " + ratios / SEEDS);
    }
  }

  @Test
  void searchesTheRealRowsIfTheyDoNotConfirmTheHarm() {
    float[][] honest = Defences.honest(1, 8, D);
    KnownDefence wrong = new KnownDefence(rule("krum"), () -> rule("average"));
    assertArrayEquals(
        Defences.forge("optimal-little", rule("krum"), honest)[0],
        forged("optimal-little", wrong, honest));
    assertEquals(41, wrong.runs());
  }

  @Test
  void searchesTheRealRowsIfOneIsNotFiniteOrTheyAreShort() {
    float[][] spoilt = Defences.honest(1, 8, D);
    spoilt[3][7] = Float.NaN;
    for (float[][] honest : List.of(spoilt, Defences.honest(1, 8, 40))) {
      KnownDefence defence = withTwin("multi-krum");
      assertArrayEquals(
          Defences.forge("optimal-empire", rule("multi-krum"), honest)[0],
          forged("optimal-empire", defence, honest));
      assertEquals(0, defence.twin().orElseThrow().runs());
    }
  }

  @Test
  void aDefenceThatSkipsEveryStepGetsThePlainAttack() {
    float[][] honest = Defences.honest(1, 8, D);
    assertArrayEquals(
        Defences.forge("optimal-little", Defences::skipping, honest)[0],
        forged("optimal-little", new KnownDefence(new Skipping(), Skipping::new), honest));
  }

  @Test
  void aRuleThatPromisesNothingHasNoTwin() {
    assertTrue(new KnownDefence(rule("nnm bulyan"), () -> fail("built")).twin().isEmpty());
  }

  @RotationEquivariant
  private static final class Skipping implements Aggregator {
    @Override
    public void aggregate(Proposals proposals, float[] out) {
      Defences.skipping(proposals, out);
    }
  }
}
