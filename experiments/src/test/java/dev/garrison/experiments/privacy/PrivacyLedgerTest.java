package dev.garrison.experiments.privacy;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.io.Resources;
import dev.garrison.core.UserException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PrivacyLedgerTest {
  private static final PrivacyBudget BUDGET = PrivacyBudget.parse("epsilon:3,delta:1e-5,rows:600");
  private static final SampledGaussian USUAL = new SampledGaussian(0.05, 1.75);

  @TempDir Path home;

  private Path file() {
    return home.resolve(PrivacyLedger.FILE_NAME);
  }

  private static String fixture() throws IOException {
    return Resources.toString(Resources.getResource("privacy/format-1/privacy.json"), UTF_8);
  }

  @Test
  void restartsRefundNothing() {
    try (PrivacyLedger ledger = PrivacyLedger.create(home, BUDGET)) {
      assertTrue(ledger.charge(USUAL, 400));
      assertEquals(ledger.account(), PrivacyLedger.read(home));
    }
    try (PrivacyLedger ledger = PrivacyLedger.create(home, BUDGET)) {
      long left = ledger.account().gradientsLeft(USUAL);
      assertTrue(USUAL.epsilon(400 + left, 1e-5) <= 3 && USUAL.epsilon(401 + left, 1e-5) > 3);
      assertFalse(ledger.charge(USUAL, left + 1));
      assertFalse(ledger.charge(USUAL, Long.MAX_VALUE));
      assertTrue(ledger.charge(USUAL, left));
    }
    try (PrivacyLedger ledger = PrivacyLedger.open(home)) {
      assertFalse(ledger.charge(USUAL, 1));
    }
  }

  @Test
  void changingSettingsAreAllChargedAtTheFirstOrder() {
    SplittableRandom random = new SplittableRandom(1);
    PrivacyAccount account = PrivacyAccount.of(BUDGET).charged(USUAL, 1).orElseThrow();
    double order = account.order();
    double sum = USUAL.cost(order);
    for (int k = 0; k < 300; k++) {
      SampledGaussian next =
          new SampledGaussian(random.nextDouble(0.001, 0.3), random.nextDouble(0.1, 5));
      Optional<PrivacyAccount> charged = account.charged(next, 1);
      double cost = Math.max(next.cost(order), 1e-5 * BUDGET.allowance(order));
      assertEquals(sum + cost + Renyi.conversion(order, 1e-5) <= 3, charged.isPresent());
      sum += charged.isPresent() ? cost : 0;
      account = charged.orElse(account);
    }
    assertEquals(order, account.order());
    assertTrue(account.share() > 0.99 && account.epsilon() <= 3, account.describe());
  }

  @Test
  void aNewBudgetKeepsWhatIsSpent() throws IOException {
    Files.writeString(file(), fixture());
    try (PrivacyLedger ledger = PrivacyLedger.open(home)) {
      assertThrows(
          UserException.class, () -> ledger.setBudget(PrivacyBudget.parse("epsilon:1,delta:1e-5")));
      assertEquals(BUDGET, PrivacyLedger.read(home).budget());
      double spent = ledger.account().spent();
      ledger.setBudget(PrivacyBudget.parse("epsilon:4,delta:1e-5"));
      assertEquals(4, PrivacyLedger.read(home).budget().epsilon());
      assertEquals(spent, PrivacyLedger.read(home).spent());
    }
  }

  @Test
  void writesTheFormatThatPythonReads() throws IOException {
    try (PrivacyLedger ledger = PrivacyLedger.create(home, BUDGET)) {
      assertTrue(ledger.charge(USUAL, 100));
    }
    assertEquals(fixture().replace("\"format\":1", "\"format\":3"), Files.readString(file()));
  }

  @Test
  void damageNeverChangesTheAccountUnnoticed() throws IOException {
    String sound = fixture().strip();
    Files.writeString(file(), sound);
    PrivacyAccount account = PrivacyLedger.read(home);
    for (int at = 0; at < sound.length(); at++) {
      Files.writeString(file(), sound.substring(0, at));
      assertThrows(UserException.class, () -> PrivacyLedger.create(home, BUDGET).close());
      byte[] bytes = sound.getBytes(UTF_8);
      bytes[at] ^= 1;
      Files.write(file(), bytes);
      try {
        // A last digit may change without changing the number
        assertEquals(account, PrivacyLedger.read(home));
      } catch (UserException e) {
        assertTrue(e.getMessage().startsWith(file() + ": "), e.getMessage());
      }
    }
    Files.writeString(file(), "{\"format\":4}");
    assertTrue(
        assertThrows(UserException.class, () -> PrivacyLedger.read(home))
            .getMessage()
            .endsWith("upgrade Garrison"));
  }

  @Test
  void nothingIsGrantedWithoutTheFile() throws IOException {
    try (PrivacyLedger ledger = PrivacyLedger.create(home, BUDGET)) {
      Files.createDirectory(home.resolve("privacy.json.new"));
      assertThrows(UncheckedIOException.class, () -> ledger.charge(USUAL, 1));
      Files.writeString(file(), fixture());
      assertThrows(UserException.class, () -> ledger.charge(USUAL, 1));
      Files.delete(file());
      assertThrows(UserException.class, () -> ledger.charge(USUAL, 1));
    }
    assertTrue(
        assertThrows(UserException.class, () -> PrivacyLedger.open(home).close())
            .getMessage()
            .contains("is missing"));
  }

  @Test
  void oneSiteHoldsItAtATime() {
    try (PrivacyLedger ledger = PrivacyLedger.create(home, BUDGET)) {
      assertTrue(
          assertThrows(UserException.class, () -> PrivacyLedger.open(home.resolve(".")).close())
              .getMessage()
              .contains("another site"));
      assertTrue(ledger.charge(USUAL, 1));
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "3",
        "epsilon:3",
        "epsilon:3,delta:1",
        "epsilon:NaN,delta:1e-5",
        "epsilon:1,epsilon:9,delta:1e-5",
        "epsilon:3,delta:1e-5,rows:0",
        "epsilon:3,delta:1e-5,rows:1.5",
        "epsilon:3,delta:1e-5,noise:1"
      })
  void malformedBudgetsAreRefused(String text) {
    assertThrows(UserException.class, () -> PrivacyBudget.parse(text));
  }

  @Test
  void noAnswerIsFree() {
    SampledGaussian cheap = new SampledGaussian(1, 1e4);
    PrivacyAccount account =
        PrivacyAccount.of(PrivacyBudget.parse("epsilon:3,delta:1e-5"))
            .charged(cheap, 1)
            .orElseThrow();
    // The sum is rounded up
    assertEquals(1e-5, account.share(), 1e-15);
    assertEquals(99_999, (double) account.answersLeft(cheap, 1), 1);
  }

  @Test
  void aClosedLedgerNeitherChargesNorFreesTheLockOfTheNext() {
    PrivacyLedger closed = PrivacyLedger.create(home, BUDGET);
    closed.close();
    try (PrivacyLedger next = PrivacyLedger.open(home)) {
      assertThrows(IllegalStateException.class, () -> closed.charge(USUAL, 1));
      closed.close();
      assertThrows(UserException.class, () -> PrivacyLedger.open(home));
      assertEquals(next.account(), PrivacyLedger.read(home));
    }
  }

  @Test
  void aBudgetNeedsAnEpsilonAndRowsAndAUnitWithinTheirBounds() {
    assertThrows(UserException.class, () -> PrivacyBudget.parse("delta:1e-5"));
    for (String part :
        List.of("rows:1000000001", "unit:", "unit:a\nb", "unit:" + "a".repeat(101))) {
      String message =
          assertThrows(
                  UserException.class, () -> PrivacyBudget.parse("epsilon:3,delta:1e-5," + part))
              .getMessage();
      assertTrue(message.startsWith(part.substring(0, 5) + " expected"), message);
    }
  }
}
