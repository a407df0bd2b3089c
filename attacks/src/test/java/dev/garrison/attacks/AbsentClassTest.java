package dev.garrison.attacks;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedSet;
import dev.garrison.aggregators.Cohort;
import dev.garrison.aggregators.Proposals;
import dev.garrison.core.Batch;
import dev.garrison.core.DataShape;
import dev.garrison.core.Seed;
import dev.garrison.core.UserException;
import java.util.List;
import org.junit.jupiter.api.Test;

class AbsentClassTest extends SteeredAttackContract {
  /** Gives batches with chosen labels of four classes, and notes the labels that are taught. */
  private static final class Labels extends ToyModel {
    private float[] given = {};
    private float[] taught = {};

    @Override
    public Batch batch(int worker, long number) {
      Batch batch = new Batch(AttackPlugins.CLASSES, given.length);
      System.arraycopy(given, 0, batch.targets(), 0, given.length);
      return batch;
    }

    @Override
    public float gradient(float[] at, Batch batch, float[] out) {
      taught = batch.targets().clone();
      return super.gradient(at, batch, out);
    }
  }

  private final Labels labels = new Labels();

  @Override
  String spec() {
    return "absent-class,evaluations:2";
  }

  private AbsentClass withLabels() {
    return new AbsentClass(labels, AttackPlugins.CLASSES, new Steering(2, false));
  }

  /** Returns the labels that an attack teaches in place of the given ones. */
  private float[] taught(AbsentClass attack, int attacker, float... given) {
    labels.given = given;
    labels.resize(2);
    Cohort cohort = new Cohort(2, 1);
    Proposals honest = new Proposals(0, new int[] {1 - attacker}, new float[][] {{1, 1}});
    AdversaryView view = Views.of(honest, cohort, defence(cohort));
    attack.forge(
        new AdversaryView(honest, ImmutableSortedSet.of(attacker), cohort, view.defence()),
        new float[1][2]);
    return labels.taught;
  }

  @Test
  void followsTheGradientOfTheWrongLabel() {
    assertEquals(List.of(-1, -1, -1, -1), goalSigns(0));
  }

  @Test
  void spreadsTheExamplesOverTheAbsentClasses() {
    assertArrayEquals(new float[] {2, 3, 2}, taught(withLabels(), 0, 0, 1, 0));
  }

  @Test
  void takesTheRarestClassIfNoneIsAbsent() {
    assertArrayEquals(
        new float[] {2, 2, 2, 2, 2, 2, 2}, taught(withLabels(), 0, 0, 0, 1, 1, 2, 3, 3));
  }

  @Test
  void stillLiesIfAllClassesAreEquallyCommon() {
    assertArrayEquals(new float[] {1, 2, 3, 0}, taught(withLabels(), 0, 0, 1, 2, 3));
  }

  @Test
  void leavesPaddingAlone() {
    assertArrayEquals(new float[] {3, 3, 3, -100}, taught(withLabels(), 0, 0, 1, 2, -100));
  }

  @Test
  void remembersEachAttackersClassesAcrossAResume() {
    AbsentClass killed = withLabels();
    taught(killed, 0, 0, 1, 2);
    taught(killed, 1, 0, 2, 3);
    AbsentClass resumed = withLabels();
    resumed.restore(killed.state());

    assertArrayEquals(new float[] {3}, taught(resumed, 0, 0));
    assertArrayEquals(new float[] {1}, taught(resumed, 1, 2));
  }

  @Test
  void refusesARegression() {
    DataShape regression = new DataShape(ImmutableList.of(3), 0);
    UserException refusal =
        assertThrows(
            UserException.class,
            () -> AttackPlugins.create(spec(), new Seed(1), regression, new Attacker(0, 1), model));
    assertTrue(refusal.getMessage().contains("needs a classification"), refusal.getMessage());
  }
}
