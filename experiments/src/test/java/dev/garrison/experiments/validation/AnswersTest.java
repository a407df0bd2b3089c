package dev.garrison.experiments.validation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class AnswersTest {
  /** Of a regression whose labels are 0. */
  private static Answers of(float... outputs) {
    Answers answers = new Answers();
    answers.add(new float[outputs.length], outputs, 0);
    return answers;
  }

  @Test
  void theErrorOfClassesIsTheBrierScore() {
    Answers answers = new Answers();
    answers.add(new float[] {0}, new float[] {0, (float) Math.log(3)}, 2);
    assertEquals(1, answers.all().get(0).predicted());
    // The probabilities are 1/4 and 3/4, up to the logit's rounding
    assertEquals(2 * 0.75 * 0.75, answers.error(), 1e-7);
  }

  @Test
  void aLeadIsMeasuredInStandardErrorsOfThePairedDifferences() {
    // The gains are 1 and 3: their mean is 2, and its standard error 1
    assertTrue(of(0, 1).leads(of(1, 2), 1.9));
    assertFalse(of(0, 1).leads(of(1, 2), 2.1));
  }

  @Test
  void anyModelLeadsOneThatHasDiverged() {
    assertTrue(of(9, 9).leads(of(0, Float.NaN), 1));
    assertFalse(of(0, Float.NaN).leads(of(9, 9), 1));
  }
}
