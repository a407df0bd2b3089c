package dev.garrison.sites.member;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.data.splits.SamplingUnits;
import dev.garrison.experiments.privacy.PrivacyBudget;
import dev.garrison.experiments.sites.PrivateExamples;
import java.util.Map;
import org.junit.jupiter.api.Test;

class BudgetTextTest {
  private static String warnings(String budget, int units) {
    return String.join(
        "\n",
        BudgetText.warnings(
            PrivacyBudget.parse("epsilon:3," + budget),
            new PrivateExamples(
                null,
                SamplingUnits.ofRows(new int[units]),
                units,
                1,
                true,
                Map.of("patient", 10))));
  }

  @Test
  void aMemberHearsWhereItsBudgetProtectsLessThanItSeemsTo() {
    assertEquals("", warnings("delta:1e-5,unit:patient", 6000));
    assertTrue(warnings("delta:0.01,unit:patient", 84).endsWith("choose delta:1e-3 or less"));
    assertTrue(
        warnings("delta:1e-5,unit:patient", 0).contains("spends the privacy budget on noise"));
  }
}
