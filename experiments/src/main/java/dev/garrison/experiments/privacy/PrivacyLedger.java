package dev.garrison.experiments.privacy;

import static com.google.common.base.Preconditions.checkState;

import dev.garrison.core.Reason;
import dev.garrison.core.UserException;
import dev.garrison.core.files.Durable;
import dev.garrison.core.files.ProcessLock;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The {@link PrivacyAccount} in a site's home, held by one process at a time. A charge is on the
 * disk before it is granted, and nothing is ever refunded. Any thread.
 *
 * <p>A ledger that is missing, damaged, in use or of a later format gives a {@link UserException},
 * and a failing disk an {@link UncheckedIOException}.
 */
public final class PrivacyLedger implements AutoCloseable {
  /** The ledger's name in a home. */
  public static final String FILE_NAME = "privacy.json";

  private final Path file;
  private final ProcessLock lock;
  private PrivacyAccount account;
  private boolean closed;

  private PrivacyLedger(Path home, Optional<PrivacyBudget> budget) {
    file = home.resolve(FILE_NAME);
    try {
      lock =
          ProcessLock.tryAcquire(
                  home.resolve("privacy.lock"),
                  ProcessLock.Mode.EXCLUSIVE,
                  ProcessLock.Fallback.NONE,
                  Durable.ownerOnly())
              .orElseThrow(this::inUse);
    } catch (IOException e) {
      throw failure(e);
    }
    try {
      if (budget.isPresent() && !exists(home)) {
        store(PrivacyAccount.of(budget.get()));
      } else {
        account = LedgerFile.read(file);
        budget.ifPresent(this::setBudget);
      }
    } catch (RuntimeException e) {
      close();
      throw e;
    }
  }

  /** Whether a home has a ledger, sound or not. */
  public static boolean exists(Path home) {
    return !Files.notExists(home.resolve(FILE_NAME), LinkOption.NOFOLLOW_LINKS);
  }

  /** Starts a ledger in an existing folder. One that is there already keeps what it has spent. */
  public static PrivacyLedger create(Path home, PrivacyBudget budget) {
    return new PrivacyLedger(home, Optional.of(budget));
  }

  /** Opens the ledger that a home must have. */
  public static PrivacyLedger open(Path home) {
    return new PrivacyLedger(home, Optional.empty());
  }

  /** Reads a ledger, even while a site holds it. */
  public static PrivacyAccount read(Path home) {
    return LedgerFile.read(home.resolve(FILE_NAME));
  }

  /** The present state. */
  public synchronized PrivacyAccount account() {
    return account;
  }

  /**
   * Replaces the budget. What is spent counts against the new one.
   *
   * @throws UserException if more than the new budget is spent, or anything under another unit
   */
  public synchronized void setBudget(PrivacyBudget budget) {
    requireUnchanged();
    PrivacyAccount next =
        new PrivacyAccount(
            budget, account.order(), account.spent(), account.gradients(), account.latest());
    if (next.equals(account)) {
      return;
    }
    if (account.gradients() > 0 && !budget.column().equals(account.budget().column())) {
      throw new UserException(
          "this home has spent part of its budget for each %s, which does not give that guarantee for each %s; %s, or leave the budget out to keep %s"
              .formatted(
                  account.budget().unit().orElse("row"),
                  budget.unit().orElse("row"),
                  "give the new budget with unit:" + account.budget().unit().orElse("row"),
                  account.budget()));
    }
    if (next.epsilon() > budget.epsilon()) {
      throw new UserException(
          "this home has already spent epsilon %s, which is more than %s allows; leave the budget out to keep %s"
              .formatted(
                  PrivacyBounds.text(PrivacyBounds.roundedUp(next.epsilon())),
                  budget,
                  account.budget()));
    }
    store(next);
  }

  /**
   * Pays for the gradients of one answer before they are computed.
   *
   * @return false if they do not all fit, in which case none is charged
   */
  public synchronized boolean charge(SampledGaussian mechanism, long gradients) {
    requireUnchanged();
    Optional<PrivacyAccount> next = account.charged(mechanism, gradients);
    next.ifPresent(this::store);
    return next.isPresent();
  }

  private void requireUnchanged() {
    checkState(!closed, "the privacy ledger is closed");
    if (!LedgerFile.read(file).equals(account)) {
      throw LedgerFile.unusable(file, "was replaced while the site ran");
    }
  }

  private void store(PrivacyAccount next) {
    try {
      LedgerFile.write(file, next);
    } catch (IOException e) {
      throw failure(e);
    }
    account = next;
  }

  private UserException inUse() {
    return new UserException(file + ": another site is using this privacy ledger; stop it first");
  }

  private UncheckedIOException failure(IOException cause) {
    return new UncheckedIOException(Reason.at(file, cause));
  }

  @Override
  public synchronized void close() {
    if (closed) {
      return;
    }
    closed = true;
    try {
      lock.close();
    } catch (IOException e) {
      throw failure(e);
    }
  }
}
