package dev.garrison.attacks;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableSortedSet;
import com.google.common.primitives.Floats;
import dev.garrison.aggregators.Aggregator;
import dev.garrison.aggregators.Clipping;
import dev.garrison.aggregators.Cohort;
import dev.garrison.aggregators.Median;
import dev.garrison.aggregators.NotEnoughProposalsException;
import dev.garrison.aggregators.Pipeline;
import dev.garrison.aggregators.Proposals;
import dev.garrison.aggregators.Rules;
import dev.garrison.aggregators.Weights;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class KnownDefenceTest {
  private static Pipeline clipped(Aggregator rule) {
    return new Pipeline(List.of(new Clipping(1)), rule);
  }

  @Test
  void mayBeRunUnlessAPartOfItRemembers() {
    Median median = new Median(new Cohort(3, 1), Weights.equal());
    assertTrue(new KnownDefence(median).mayBeRun());
    assertTrue(new KnownDefence(clipped(median)).mayBeRun());
    assertFalse(new KnownDefence(new Defences.WithMemory()).mayBeRun());
    assertFalse(new KnownDefence(clipped(new Defences.WithMemory())).mayBeRun());
  }

  @Test
  void tellsTheRuleBehindThePreAggregators() {
    Median median = new Median(new Cohort(3, 1), Weights.equal());
    assertSame(median, new KnownDefence(median).rule());
    assertSame(median, new KnownDefence(clipped(median)).rule());
  }

  @Test
  void countsItsRunsAndThoseThatWouldBeSkipped() {
    KnownDefence defence = new KnownDefence(new Median(new Cohort(3, 1), Weights.equal()));
    float[] out = new float[1];
    defence.aggregate(Proposals.of(new float[] {4}, new float[] {1}, new float[] {2}), out);
    assertEquals(2, out[0]);
    assertThrows(
        NotEnoughProposalsException.class,
        () -> defence.aggregate(Proposals.of(new float[] {4}), out));
    assertEquals(2, defence.runs());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "centered-clipping",
        "server-momentum median",
        "scc",
        "foolsgold",
        "anchored",
        "server-momentum nnm centered-clipping,tau:auto"
      })
  void searchesRunOnACopyOfTheStateAndLeaveTheRealOneUnchanged(String spec) {
    Aggregator real = Rules.of(spec, 5, 1);
    Aggregator undisturbed = Rules.of(spec, 5, 1);
    KnownDefence known = new KnownDefence(real, () -> Rules.of(spec, 5, 1));
    ColludingAttack attack = new OptimalLittle(new SearchEffort(6, 0), false);
    SplittableRandom random = new SplittableRandom(49);
    for (int step = 0; step < 4; step++) {
      float[][] rows = new float[5][];
      Arrays.setAll(rows, i -> Floats.toArray(random.doubles(8, -9, 9).boxed().toList()));
      long before = known.runs();
      attack.forge(
          new AdversaryView(
              Proposals.of(Arrays.copyOf(rows, 4)),
              ImmutableSortedSet.of(4),
              new Cohort(5, 1),
              known),
          new float[][] {rows[4]});
      assertTrue(known.runs() > before);
      float[] expected = undisturbed.aggregate(rows);
      assertArrayEquals(expected, known.aggregate(rows), "the copy has the real state");
      assertArrayEquals(expected, real.aggregate(rows), "the real state has seen no trial");
    }
  }
}
