package dev.garrison.sites.member;

import dev.garrison.experiments.privacy.ClassWeights;
import dev.garrison.experiments.privacy.PrivacyBudget;
import java.util.Optional;

/** What a member decides beyond its {@link SitePolicy}. Immutable. */
public record MemberOptions(
    SiteLimits limits, Optional<PrivacyBudget> budget, boolean stays, ClassWeights classWeights) {
  /** One run, under whatever the home remembers. */
  public static final MemberOptions DEFAULTS =
      new MemberOptions(SiteLimits.NONE, Optional.empty(), false, ClassWeights.NONE);

  /** Sets a limit of the home, or lifts it with the value 0. */
  public MemberOptions withLimit(SiteLimits.Limit limit, int value) {
    return new MemberOptions(limits.with(limit, value), budget, stays, classWeights);
  }

  /** Sets the home's privacy budget. What is spent stays spent. */
  public MemberOptions withBudget(PrivacyBudget total) {
    return new MemberOptions(limits, Optional.of(total), stays, classWeights);
  }

  /** Has the site wait for later runs. */
  public MemberOptions staying() {
    return new MemberOptions(limits, budget, true, classWeights);
  }

  /** Scales the clipped gradients of some classes, under a privacy budget. */
  public MemberOptions withClassWeights(ClassWeights weights) {
    return new MemberOptions(limits, budget, stays, weights);
  }
}
