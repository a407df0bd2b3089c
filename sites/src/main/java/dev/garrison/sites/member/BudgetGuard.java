package dev.garrison.sites.member;

import com.google.common.base.Preconditions;
import com.google.common.collect.ConcurrentHashMultiset;
import com.google.common.collect.Multiset;
import com.google.common.io.Closer;
import dev.garrison.cluster.update.Custody;
import dev.garrison.cluster.update.Privacy;
import dev.garrison.cluster.update.UpdateSpec;
import dev.garrison.core.UserException;
import dev.garrison.data.splits.SamplingUnits;
import dev.garrison.experiments.Model;
import dev.garrison.experiments.privacy.ClassWeights;
import dev.garrison.experiments.privacy.PrivacyAccount;
import dev.garrison.experiments.privacy.PrivacyBudget;
import dev.garrison.experiments.privacy.PrivacyLedger;
import dev.garrison.experiments.privacy.SampledGaussian;
import dev.garrison.experiments.sites.IndependentRows;
import dev.garrison.experiments.sites.Persons;
import dev.garrison.experiments.sites.PrivateExamples;
import dev.garrison.experiments.sites.SiteData;
import dev.garrison.sites.member.SiteLimits.Limit;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/**
 * Enforces a home's privacy budget. A request is charged to the ledger before the worker sees it,
 * and the worker computes only gradients that were charged. No decision here depends on an example.
 * Any thread.
 */
final class BudgetGuard {
  private static final Logger LOG = LogManager.getLogger();
  private static final String REMEDY = "join with --evaluate-only to get the final model";

  private final PrivacyLedger ledger;
  private final Multiset<SampledGaussian> charged = ConcurrentHashMultiset.create();

  private final SiteLimits limits;
  private final SiteLog log;
  private final ClassWeights classWeights;

  /** Each run's part of the ledger's sum. */
  private final Map<String, Double> runCosts;

  private BudgetGuard(
      PrivacyLedger ledger,
      SiteLimits limits,
      SiteLog log,
      LoggedCharges logged,
      ClassWeights classWeights) {
    this.classWeights = classWeights;
    this.limits = limits;
    this.log = log;
    runCosts = new ConcurrentHashMap<>(logged.runCosts());
    this.ledger = ledger;
  }

  /**
   * Opens the ledger, and creates it only for a home that never had one.
   *
   * @param closer gets the ledger
   */
  static BudgetGuard open(
      SiteHome home, MemberOptions options, SiteLimits limits, SiteLog log, Closer closer)
      throws IOException {
    Optional<PrivacyBudget> given = options.budget();
    Path dir = home.folder().path();
    boolean first = !home.hasBudget();
    LogSummary logged = LogSummary.read(dir);
    PrivacyLedger ledger =
        first ? PrivacyLedger.create(dir, given.orElseThrow()) : PrivacyLedger.open(dir);
    closer.register(ledger::close);
    home.markBudget();
    logged.charges().check(dir, ledger.account().gradients());
    if (given.isPresent() && (first || !given.get().equals(ledger.account().budget()))) {
      ledger.setBudget(given.get());
      log.event(SiteLog.Event.LIMITS, "--privacy-budget " + given.get());
    }
    long earlier = first ? logged.updates() : 0;
    if (earlier > 0) {
      LOG.warn(
          "the privacy budget does not cover the {} updates that this home has already sent",
          earlier);
    }
    return new BudgetGuard(ledger, limits, log, logged.charges(), options.classWeights());
  }

  /** Refuses the member's own options if the guarantee would not hold with them. */
  static void check(SitePolicy policy, Optional<String> unit, boolean stays) {
    if (policy.attack().isPresent()) {
      throw UserException.option(
          "local-attack",
          "a privacy budget does not cover what an attack sends; run the drill from another home");
    }
    try {
      PrivateExamples.checked(policy.data(), unit);
    } catch (UserException e) {
      throw e.inOption("data");
    }
    try {
      PrivateExamples.checkContents(policy.data(), unit);
    } catch (UserException e) {
      if (!stays) {
        throw e.inOption("data");
      }
      // The file of a site that stays may be replaced before a run begins
      LOG.warn("--data: {}; until then, the site accepts no task", e.getMessage());
    }
    PrivateExamples.unitWarnings(policy.data(), unit).forEach(LOG::warn);
  }

  /** Refuses a budget without a unit for data that show persons, before the site dials. */
  static void checkUnit(PrivacyBudget budget, SiteData data, boolean isCharged) {
    if (budget.unit().isEmpty()) {
      Optional<Persons> found = Persons.in(IndependentRows.of(data));
      if (found.isPresent()) {
        throw missingUnit(budget, found.get(), isCharged).inOption("privacy-budget");
      }
    }
  }

  /** The same for a task's examples, since a pipe or a replaced file shows its persons late. */
  void checkUnit(PrivateExamples examples) {
    PrivacyBudget budget = ledger.account().budget();
    Optional<Persons> found = Persons.among(examples.repeatedKeys());
    if (budget.unit().isEmpty() && found.isPresent()) {
      throw missingUnit(budget, found.get(), !isUnused());
    }
  }

  private static UserException missingUnit(
      PrivacyBudget budget, Persons persons, boolean isCharged) {
    String remedy =
        isCharged
            ? "this home has already spent for single rows, so give %s to go on with that"
                .formatted(budget.withUnit(PrivacyBudget.ROW))
            : "add unit:%s to the budget to protect each person, or unit:row to protect only single rows"
                .formatted(persons.column());
    return new UserException(
        "%s, and a budget for rows protects a person with several rows far less; %s"
            .formatted(persons.evidence(), remedy));
  }

  /**
   * Refuses a task that the guarantee would not cover, or of which no step fits.
   *
   * @throws Departure with the reason
   */
  void check(OfferedTask offer) {
    require(offer.isPrivate(), "the task has no privacy; the server needs --privacy");
    require(
        offer.recipe().graph().isEmpty(),
        "a server's SavedModel could signal an example by failing on it; the server needs an installed --model");
    require(
        offer.task().getStateSize() == 0,
        "batch normalization mixes examples; the server needs a model without it");
    long planned = offer.stepsLeft().orElse(1);
    if (offer.onlyEvaluates() || planned == 0 || awaitsResult(offer)) {
      return;
    }
    int each = offer.gradientsPerStep();
    if (affordable(offer) == 0) {
      throw spent(REMEDY);
    }
    // A run that has begun goes on up to the cap, though repeated steps have made it dearer
    if (withinCap(offer, each) < (hasPaidFor(offer) ? 1 : Math.min(planned, affordable(offer)))) {
      throw Departure.refusal(
          "the run would spend %s of the site's privacy budget, and --budget-per-run allows %d%%; the server needs more noise or fewer steps"
              .formatted(
                  BudgetText.percent(
                      runShare(offer) + planned * ledger.account().shareOf(mechanism(offer), each)),
                  limits.get(Limit.BUDGET_PER_RUN)));
    }
  }

  /** Whether the site has given all that it can to this run, and only waits for the final model. */
  boolean awaitsResult(OfferedTask offer) {
    return offer.letsSpentSitesWait()
        && !offer.onlyEvaluates()
        && hasPaidFor(offer)
        && stepsLeft(offer) == 0;
  }

  private boolean hasPaidFor(OfferedTask offer) {
    return runCosts.containsKey(offer.task().getRun());
  }

  private static void require(boolean holds, String otherwise) {
    if (!holds) {
      throw Departure.refusal("the site has a privacy budget, and " + otherwise);
    }
  }

  /** The task's stages, with the divisor that follows from the rows that the member declares. */
  UpdateSpec stages(OfferedTask offer) {
    Privacy asked = offer.update().privacy().orElseThrow();
    OptionalInt rows = ledger.account().budget().rows();
    return rows.isEmpty()
        ? offer.update()
        : offer
            .update()
            .with(
                new Privacy(
                    asked.rate(), asked.noise(), asked.clip(), asked.rate() * rows.getAsInt()));
  }

  long stepsLeft(OfferedTask offer) {
    return Math.min(affordable(offer), withinCap(offer, offer.gradientsPerStep()));
  }

  /** The steps that the whole budget still allows. */
  long affordable(OfferedTask offer) {
    return ledger.account().answersLeft(mechanism(offer), offer.gradientsPerStep());
  }

  private long withinCap(OfferedTask offer, int gradients) {
    if (!limits.has(Limit.BUDGET_PER_RUN)) {
      return Long.MAX_VALUE;
    }
    double room = limits.get(Limit.BUDGET_PER_RUN) / 100.0 - runShare(offer);
    return Math.max(0, (long) (room / ledger.account().shareOf(mechanism(offer), gradients)));
  }

  private double runShare(OfferedTask offer) {
    return ledger.account().shareOf(runCosts.getOrDefault(offer.task().getRun(), 0.0));
  }

  Optional<String> unit() {
    return ledger.account().budget().column();
  }

  /** What a task will cost a site that may send so many more updates, in lines. */
  String price(OfferedTask offer, long updatesLeft) {
    PrivacyAccount account = ledger.account();
    return BudgetText.price(
        account,
        offer,
        account.shareOf(mechanism(offer), offer.gradientsPerStep()),
        Math.min(updatesLeft, stepsLeft(offer)));
  }

  void warnOf(PrivateExamples examples) {
    BudgetText.warnings(ledger.account().budget(), examples).forEach(LOG::warn);
  }

  /**
   * Judges a task's model and classes, without an example.
   *
   * @throws UserException if the site could not train as its member means to
   */
  void checkModel(OfferedTask offer, Model model) {
    if (!offer.onlyEvaluates()) {
      ModelTrial.check(model, offer.recipe().schema().shape());
    }
    classWeights.of(offer.recipe().schema().label());
  }

  /** What binds a worker to the budget. */
  Custody custody(OfferedTask offer, SamplingUnits units) {
    return Custody.secret(this::redeem)
        .budgeted(
            units,
            Duration.ofMillis(limits.get(Limit.ANSWER_TIME)),
            classWeights.of(offer.recipe().schema().label()));
  }

  boolean isUnused() {
    return ledger.account().gradients() == 0;
  }

  /**
   * Charges all gradients of a request durably, or none.
   *
   * @throws Departure if they do not fit
   */
  synchronized void charge(OfferedTask offer, int gradients) {
    SampledGaussian mechanism = mechanism(offer);
    double before = ledger.account().spent();
    if (withinCap(offer, gradients) == 0 || !ledger.charge(mechanism, gradients)) {
      String reason =
          ledger.account().answersLeft(mechanism, gradients) == 0
              ? spentReason()
              : "its privacy budget is spent for this run, which may have %d%% of it"
                  .formatted(limits.get(Limit.BUDGET_PER_RUN));
      throw awaitsResult(offer) ? Departure.returning(reason) : Departure.spent(reason, REMEDY);
    }
    log.setCharges(
        ledger.account().gradients(),
        runCosts.merge(offer.task().getRun(), ledger.account().spent() - before, Double::sum));
    charged.add(mechanism, gradients);
  }

  /** Called by the worker before each gradient, with the settings that it really uses. */
  private void redeem(Privacy used) {
    Preconditions.checkState(charged.remove(mechanism(used)), "a gradient was not charged");
  }

  private static SampledGaussian mechanism(OfferedTask offer) {
    return mechanism(offer.update().privacy().orElseThrow());
  }

  private static SampledGaussian mechanism(Privacy privacy) {
    return new SampledGaussian(privacy.rate(), privacy.noise());
  }

  Departure spent(String remedy) {
    return Departure.spent(spentReason(), remedy);
  }

  private String spentReason() {
    PrivacyAccount account = ledger.account();
    return String.format(
        Locale.ROOT,
        "its privacy budget is spent: it has used epsilon %.4f of %s, and one more step of this task would exceed that",
        account.epsilon(),
        account.budget().epsilon());
  }

  String describe() {
    return "privacy: " + ledger.account().describe().strip() + "\n";
  }
}
