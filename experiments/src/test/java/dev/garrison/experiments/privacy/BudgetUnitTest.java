package dev.garrison.experiments.privacy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.core.UserException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BudgetUnitTest {
  private static final String ROWS = "epsilon:3,delta:1e-5";
  private static final SampledGaussian USUAL = new SampledGaussian(0.05, 1.7294);

  @ParameterizedTest
  @CsvSource({"'', ',unit:a'", "',unit:Fall: ä', ''", "',unit:a', ',unit:b'"})
  void theFirstChargeFixesTheUnit(String first, String later, @TempDir Path home)
      throws IOException {
    try (PrivacyLedger ledger = PrivacyLedger.create(home, PrivacyBudget.parse(ROWS + later))) {
      ledger.setBudget(PrivacyBudget.parse(ROWS + first));
      assertTrue(ledger.charge(USUAL, 1));
      String refusal =
          assertThrows(
                  UserException.class, () -> ledger.setBudget(PrivacyBudget.parse(ROWS + later)))
              .getMessage();
      assertTrue(
          refusal.contains(first.isEmpty() ? "with unit:row" : "with " + first.substring(1)),
          refusal);
    }
    assertEquals(ROWS + first, PrivacyLedger.read(home).budget().toString());
    assertTrue(Files.readString(home.resolve(PrivacyLedger.FILE_NAME)).contains("\"format\":3"));
  }

  @Test
  void aBudgetThatWasSpentOnRowsCanNameThem(@TempDir Path home) {
    try (PrivacyLedger ledger = PrivacyLedger.create(home, PrivacyBudget.parse(ROWS))) {
      assertTrue(ledger.charge(USUAL, 1));
      ledger.setBudget(PrivacyBudget.parse(ROWS + ",unit:row"));
    }
    assertEquals(1, PrivacyLedger.read(home).gradients());
    assertEquals(Optional.of("row"), PrivacyLedger.read(home).budget().unit());
    assertEquals(Optional.empty(), PrivacyLedger.read(home).budget().column());
  }

  @Test
  void inFormat2TheUnitRowIsAColumn(@TempDir Path home) throws IOException {
    PrivacyLedger.create(home, PrivacyBudget.parse(ROWS + ",unit:row")).close();
    Path file = home.resolve(PrivacyLedger.FILE_NAME);
    Files.writeString(file, Files.readString(file).replace("\"format\":3", "\"format\":2"));
    assertEquals(Optional.of("Row"), PrivacyLedger.read(home).budget().column());
  }
}
