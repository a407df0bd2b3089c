package dev.garrison.cluster.internal.site;

import dev.garrison.core.internal.Escape;
import dev.garrison.experiments.internal.privacy.GroupEpsilon;
import dev.garrison.experiments.internal.privacy.PrivacyAccount;
import dev.garrison.experiments.internal.privacy.PrivacyBounds;
import dev.garrison.experiments.internal.privacy.PrivacyBudget;
import dev.garrison.experiments.internal.privacy.SampledGaussian;
import dev.garrison.experiments.internal.sites.PrivateExamples;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Tells a member what a task costs, and where its budget protects less than it seems to. */
final class BudgetText {
  private BudgetText() {}

  /** Lines for a task's description. They depend on no example. */
  static String price(PrivacyAccount account, OfferedTask offer, double perStep, long allowed) {
    long steps = Math.min(allowed, offer.stepsLeft().orElse(Long.MAX_VALUE));
    double share = steps == 0 ? 0 : steps * perStep;
    return "privacy: this run will spend %s of your privacy budget in %d steps, if the server keeps to its plan; %s will be left\nThe budget %s protects each %s, and is never refilled.\n"
        .formatted(
            percent(share),
            steps,
            percent(1 - account.share() - share),
            account.budget(),
            account.budget().unit().orElse("row"));
  }

  static String percent(double share) {
    return String.format(Locale.ROOT, "%.1f%%", 100 * Math.max(0, share)).replace(".0%", "%");
  }

  /** These depend on the examples, so they must stay at the site. */
  static List<String> warnings(
      PrivacyBudget budget, SampledGaussian mechanism, PrivateExamples examples) {
    List<String> lines = new ArrayList<>();
    int units = examples.units().count();
    if (units == 0) {
      lines.add(
          "no training example can be used, so this run spends the privacy budget on noise; stop the site, and correct the data or the schema");
    } else if (budget.delta() * units > 0.1) {
      lines.add(
          "delta:%s is not far below one over this site's %d %s, so the guarantee allows some of them to be revealed; choose delta:1e-%d or less"
              .formatted(
                  PrivacyBounds.text(budget.delta()),
                  units,
                  budget.unit().isPresent() ? "groups" : "rows",
                  1 + (int) Math.ceil(Math.log10(units))));
    }
    if (budget.unit().isEmpty()) {
      examples
          .repeatedKeys()
          .forEach((column, rows) -> lines.add(ofPersons(budget, mechanism, column, rows)));
    }
    return lines;
  }

  private static String ofPersons(
      PrivacyBudget budget, SampledGaussian mechanism, String column, int most) {
    int rows = Math.min(most, GroupEpsilon.MOST_ROWS);
    long gradients = PrivacyAccount.of(budget).answersLeft(mechanism, 1);
    return String.format(
        Locale.ROOT,
        "the privacy budget protects each row, but up to %d rows share one %s: for a person with %d rows, the whole budget at this task's settings is an epsilon of up to about %.1f, not %s; a budget with unit:%s protects persons, and must be set before any of it is spent",
        most,
        Escape.excerpt(column),
        rows,
        GroupEpsilon.of(mechanism, gradients, rows, budget.delta()),
        PrivacyBounds.text(budget.epsilon()),
        Escape.excerpt(column));
  }
}
