package dev.garrison.sites.member;

import dev.garrison.core.UserException;
import dev.garrison.experiments.privacy.PrivacyAccount;
import dev.garrison.experiments.privacy.PrivacyLedger;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/** What a home's log proves about its ledger. The Python package reads the same. One thread. */
public final class LoggedCharges {

  private final Map<String, Double> runCosts = new HashMap<>();
  private boolean budgeted;
  private long gradients;

  LoggedCharges() {}

  /**
   * Reads a home's ledger, also while its site runs.
   *
   * @throws UserException if it is unusable, or older than the log
   */
  public static PrivacyAccount checkedAccount(Path home) throws IOException {
    // The log first, since a running site writes it second
    LoggedCharges logged =
        Files.exists(home.resolve(SiteLog.FILE))
            ? LogSummary.readFile(home.resolve(SiteLog.FILE)).charges()
            : new LoggedCharges();
    PrivacyAccount account = PrivacyLedger.read(home);
    logged.check(home, account.gradients());
    return account;
  }

  void add(LogLine line) {
    if (line.kind().equals("limits")) {
      budgeted |= line.text().orElse("").matches("(--)?privacy.budget .*");
    } else if (line.kind().equals("update") && (budgeted || line.gradients().isPresent())) {
      // An update of release 0.3.0 has no count, and took at least one gradient
      gradients = Math.max(gradients, line.gradients().orElse(gradients + 1));
      runCosts.merge(line.run(), line.runCost().orElse(0), Math::max);
    }
  }

  /** The cost of each run that got an update under the budget. */
  Map<String, Double> runCosts() {
    return runCosts;
  }

  void check(Path home, long inLedger) {
    if (inLedger < gradients) {
      throw new UserException(
          "%s: the privacy ledger is older than the home's log: it has %d gradients, and the log at least %d; put the latest ledger back, or regard the budget as spent"
              .formatted(home.resolve(PrivacyLedger.FILE_NAME), inLedger, gradients));
    }
  }
}
