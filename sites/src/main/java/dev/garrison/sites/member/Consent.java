package dev.garrison.sites.member;

import com.google.common.io.Closer;
import dev.garrison.cluster.update.Privacy;
import dev.garrison.cluster.wire.proto.Work;
import dev.garrison.core.UserException;
import dev.garrison.experiments.BatchOrder;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.privacy.ClassWeights;
import dev.garrison.experiments.privacy.PrivacyBudget;
import dev.garrison.experiments.privacy.PrivacyLedger;
import dev.garrison.experiments.sites.ClassCounts;
import dev.garrison.sites.federation.SiteFeatures;
import dev.garrison.sites.member.SiteLimits.Limit;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicLong;

/** Holds a server to the limits of a home, for as long as the site runs. Any thread. */
final class Consent {
  private final SiteLimits limits;
  private final Optional<BudgetGuard> budget;

  /** Of all runs. Those of earlier processes are counted only if a limit depends on them. */
  private final AtomicLong updates;

  private Consent(SiteLimits limits, Optional<BudgetGuard> budget, long updates) {
    this.limits = limits;
    this.budget = budget;
    this.updates = new AtomicLong(updates);
  }

  /**
   * Locks a home, and stores what the member changes.
   *
   * @param closer gets the locks
   */
  static Consent open(
      SiteHome home, SitePolicy policy, MemberOptions options, SiteLog log, Closer closer)
      throws IOException {
    SiteLimits stored = SiteLimits.read(home.folder());
    SiteLimits limits = stored.with(options.limits());
    boolean budgeted = options.budget().isPresent() || home.hasBudget();
    boolean restricted = budgeted || !limits.inForce().isEmpty();
    if (budgeted) {
      Path dir = home.folder().path();
      PrivacyBudget budget = options.budget().orElseGet(() -> PrivacyLedger.read(dir).budget());
      BudgetGuard.check(policy, budget.column(), options.stays());
      if (!limits.has(Limit.EVALUATE_ONLY)) {
        boolean isCharged =
            ForeignFiles.hasOwnLedger(dir) && PrivacyLedger.read(dir).gradients() > 0;
        BudgetGuard.checkUnit(budget, policy.data(), isCharged);
      }
    }
    for (Limit limit : List.of(Limit.BUDGET_PER_RUN, Limit.ANSWER_TIME)) {
      if (limits.has(limit) && !budgeted) {
        throw UserException.option(limit.option(), "needs a privacy budget; add --privacy-budget");
      }
    }
    if (limits.has(Limit.EVALUATE_ONLY) && policy.attack().isPresent()) {
      throw UserException.option(
          "local-attack", "a site that only evaluates sends no update; leave it out");
    }
    if (!options.classWeights().equals(ClassWeights.NONE) && !budgeted) {
      throw UserException.option(
          "class-weights",
          "needs a privacy budget; add --privacy-budget, or ask the operator to balance the classes");
    }
    ForeignFiles.check(home.folder().path(), restricted);
    closer.register(HomeFiles.lock(home.folder(), restricted));
    if (restricted) {
      home.excludeOlderReleases();
    }
    Optional<BudgetGuard> budget =
        budgeted
            ? Optional.of(BudgetGuard.open(home, options, limits, log, closer))
            : Optional.empty();
    if (!limits.inForce().equals(stored.inForce())) {
      log.event(SiteLog.Event.LIMITS, limits.toString());
      limits.write(home.folder());
    }
    boolean counts = limits.has(Limit.MAX_STEPS) || limits.has(Limit.EVALUATE_ONLY);
    return new Consent(
        limits, budget, counts ? LogSummary.read(home.folder().path()).updates() : 0);
  }

  Optional<BudgetGuard> budget() {
    return budget;
  }

  Optional<String> privacyUnit() {
    return budget.flatMap(BudgetGuard::unit);
  }

  boolean onlyEvaluates() {
    return limits.has(Limit.EVALUATE_ONLY);
  }

  /** Whether no example of this home has been or will be trained on. */
  boolean neverTrains() {
    return onlyEvaluates() && updates.get() == 0;
  }

  boolean approvesEachTask() {
    return limits.has(Limit.APPROVE);
  }

  /** What is in force, in lines. */
  String describe() {
    return "limits: " + limits + "\n" + budget.map(BudgetGuard::describe).orElse("");
  }

  /** What the server can still do; empty under a budget. */
  Optional<String> caveat() {
    if (budget.isPresent()) {
      return Optional.empty();
    }
    return Optional.of(
        limits.inForce().isEmpty()
            ? "this site accepts any task, also batches of one example, from which the server can read every row; --min-batch, --max-steps and --approve restrict that, and only --privacy-budget bounds what it learns"
            : "limits are no privacy guarantee: a hostile server can still reconstruct examples; only --privacy-budget bounds what it learns");
  }

  /**
   * Judges a task before any example is read.
   *
   * @throws Departure if the site cannot take part
   */
  void check(OfferedTask offer) {
    if (onlyEvaluates() != offer.onlyEvaluates()) {
      throw Departure.violation("only the site decides on " + SiteFeatures.EVALUATE_ONLY);
    }
    budget.ifPresent(guard -> guard.check(offer));
    if (onlyEvaluates() || awaitsResult(offer)) {
      return;
    }
    if (offer.task().getBatchSize() < limits.get(Limit.MIN_BATCH)) {
      throw Departure.refusal(
          "the batch size is %s, and the site demands --min-batch %s; the server needs a larger --batch-size"
              .formatted(offer.task().getBatchSize(), limits.get(Limit.MIN_BATCH)));
    }
    if (updatesLeft() == 0 && offer.stepsLeft().orElse(1) > 0) {
      throw allSent();
    }
  }

  /**
   * Judges the number of examples.
   *
   * @throws UserException if they are too few
   */
  void check(OfferedTask offer, int trainingRows, int testRows) {
    int rows = onlyEvaluates() ? testRows : trainingRows;
    // A batch repeats examples if there are fewer than its size
    for (Limit limit : List.of(Limit.MIN_ROWS, Limit.MIN_BATCH)) {
      if (rows < limits.get(limit)) {
        throw new UserException(
            "has %s %s examples, and this site demands --%s %s; add examples, or lower the limit"
                .formatted(
                    rows,
                    onlyEvaluates() ? "test" : "training",
                    limit.option(),
                    limits.get(limit)));
      }
    }
    // Under a budget, a server that varies the rate would learn the number of rows from this
    double rate = offer.update().privacy().map(Privacy::rate).orElse(1.0);
    if (budget.isEmpty() && !onlyEvaluates() && rate * rows < limits.get(Limit.MIN_BATCH)) {
      throw new UserException(
          "a share of %s of its %s training examples is less than --min-batch %s; ask for a higher rate, or lower the limit"
              .formatted(rate, rows, limits.get(Limit.MIN_BATCH)));
    }
  }

  /**
   * Judges balanced batches, which repeat the examples of a small class. No private task has them.
   *
   * @throws UserException if they have too few different examples
   */
  void checkBalancing(OfferedTask offer, Dataset train) {
    if (offer.update().balancesClasses() && !onlyEvaluates()) {
      BatchOrder order = offer.update().order(BatchOrder.SHUFFLED);
      int distinct =
          ClassCounts.of(train).distinctInBalancedBatch(offer.task().getBatchSize(), order);
      if (distinct < limits.get(Limit.MIN_BATCH)) {
        throw new UserException(
            "a batch with balanced classes has only %s different examples, and this site demands --min-batch %s; ask for a larger --batch-size or for --logit-offset instead, or lower the limit"
                .formatted(distinct, limits.get(Limit.MIN_BATCH)));
      }
    }
  }

  /** Refuses a validation loss over fewer training examples than a gradient must cover. */
  void checkValidation(int rows) {
    if (rows < limits.get(Limit.MIN_BATCH)) {
      throw new UserException(
          "%s validation examples are fewer than --min-batch %s; ask for a larger --validation-share, or lower the limit"
              .formatted(rows, limits.get(Limit.MIN_BATCH)));
    }
  }

  /** What a task will cost of the privacy budget, in lines; none without a budget. */
  String price(OfferedTask offer) {
    return budget.map(guard -> guard.price(offer, onlyEvaluates() ? 0 : updatesLeft())).orElse("");
  }

  boolean awaitsResult(OfferedTask offer) {
    return budget.filter(guard -> guard.awaitsResult(offer)).isPresent();
  }

  /** A line for both ends, if the site may have to leave before the run ends. */
  Optional<String> shortfall(OfferedTask offer) {
    long affordable = budget.map(guard -> guard.stepsLeft(offer)).orElse(Long.MAX_VALUE);
    long allowed = Math.min(affordable, updatesLeft());
    OptionalLong planned = offer.stepsLeft();
    if (onlyEvaluates() || allowed >= planned.orElse(Long.MAX_VALUE)) {
      return Optional.empty();
    }
    return Optional.of(
        "the planned run does not fit: the site's %s allows %s more steps, and the run has %s; the site will %s early"
            .formatted(
                allowed == affordable ? "privacy budget" : "--max-steps",
                allowed,
                planned.isPresent() ? planned.getAsLong() + " to go" : "no stated end",
                allowed == affordable && offer.letsSpentSitesWait() ? "stop training" : "leave"));
  }

  /**
   * Admits a request for an update, before anything is computed.
   *
   * @throws Departure if the site must not compute it
   */
  void admit(OfferedTask offer, Work work) {
    if (approvesEachTask() && work.getSteps() != offer.task().getLocalSteps()) {
      throw Departure.violation("another number of local steps than was approved");
    } else if (updatesLeft() == 0) {
      throw allSent();
    }
    budget.ifPresent(guard -> guard.charge(offer, Math.max(1, work.getSteps())));
  }

  /**
   * Counts an update that is about to leave. Requests can overlap, so this checks again.
   *
   * @throws Departure if it must not leave
   */
  synchronized void countUpdate() {
    if (updatesLeft() == 0) {
      throw allSent();
    }
    updates.incrementAndGet();
  }

  private long updatesLeft() {
    return limits.has(Limit.MAX_STEPS)
        ? Math.max(0, limits.get(Limit.MAX_STEPS) - updates.get())
        : Long.MAX_VALUE;
  }

  private Departure allSent() {
    return Departure.spent(
        "it has sent %s updates in all runs, and its limit is --max-steps %s"
            .formatted(updates.get(), limits.get(Limit.MAX_STEPS)),
        "raise the limit, or join with --evaluate-only to get the final model");
  }
}
