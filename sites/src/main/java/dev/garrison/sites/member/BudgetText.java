package dev.garrison.sites.member;

import dev.garrison.experiments.privacy.PrivacyAccount;
import dev.garrison.experiments.privacy.PrivacyBounds;
import dev.garrison.experiments.privacy.PrivacyBudget;
import dev.garrison.experiments.sites.PrivateExamples;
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
  static List<String> warnings(PrivacyBudget budget, PrivateExamples examples) {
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
                  budget.column().isPresent() ? "groups" : "rows",
                  1 + (int) Math.ceil(Math.log10(units))));
    }
    return lines;
  }
}
