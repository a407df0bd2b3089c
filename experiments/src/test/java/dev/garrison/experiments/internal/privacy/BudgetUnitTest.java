package dev.garrison.experiments.internal.privacy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.core.UserException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BudgetUnitTest {
  private static final String ROWS = "epsilon:3,delta:1e-5";
  private static final SampledGaussian USUAL = new SampledGaussian(0.05, 1.7294);

  @ParameterizedTest
  @CsvSource({"'', ',unit:a', 1", "',unit:Fall: ä', '', 2", "',unit:a', ',unit:b', 2"})
  void theFirstChargeFixesTheUnit(String first, String later, int format, @TempDir Path home)
      throws IOException {
    try (PrivacyLedger ledger = PrivacyLedger.create(home, PrivacyBudget.parse(ROWS + later))) {
      ledger.setBudget(PrivacyBudget.parse(ROWS + first));
      assertTrue(ledger.charge(USUAL, 1));
      String refusal =
          assertThrows(
                  UserException.class, () -> ledger.setBudget(PrivacyBudget.parse(ROWS + later)))
              .getMessage();
      assertTrue(
          refusal.contains(first.isEmpty() ? "without a unit" : "with " + first.substring(1)),
          refusal);
    }
    assertEquals(ROWS + first, PrivacyLedger.read(home).budget().toString());
    assertTrue(
        Files.readString(home.resolve(PrivacyLedger.FILE_NAME)).contains("\"format\":" + format));
  }
}
