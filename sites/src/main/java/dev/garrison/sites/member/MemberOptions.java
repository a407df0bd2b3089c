package dev.garrison.sites.member;

import dev.garrison.experiments.privacy.ClassWeights;
import dev.garrison.experiments.privacy.PrivacyBudget;
import java.util.Optional;

/** What a member decides beyond its {@link SitePolicy}. Immutable. */
public final class MemberOptions {
  /** One run, under whatever the home remembers. */
  public static final MemberOptions DEFAULTS =
      new MemberOptions(SiteLimits.NONE, Optional.empty(), false, ClassWeights.NONE);

  private final SiteLimits limits;
  private final Optional<PrivacyBudget> budget;
  private final boolean stay;
  private final ClassWeights classWeights;

  private MemberOptions(
      SiteLimits limits, Optional<PrivacyBudget> budget, boolean stay, ClassWeights classWeights) {
    this.classWeights = classWeights;
    this.limits = limits;
    this.budget = budget;
    this.stay = stay;
  }

  /** Sets a limit of the home, or lifts it with the value 0. */
  public MemberOptions withLimit(SiteLimits.Limit limit, int value) {
    return new MemberOptions(limits.with(limit, value), budget, stay, classWeights);
  }

  /** Sets the home's privacy budget. What is spent stays spent. */
  public MemberOptions withBudget(PrivacyBudget total) {
    return new MemberOptions(limits, Optional.of(total), stay, classWeights);
  }

  /** Has the site wait for later runs. */
  public MemberOptions staying() {
    return new MemberOptions(limits, budget, true, classWeights);
  }

  /** Scales the clipped gradients of some classes, under a privacy budget. */
  public MemberOptions withClassWeights(ClassWeights weights) {
    return new MemberOptions(limits, budget, stay, weights);
  }

  ClassWeights classWeights() {
    return classWeights;
  }

  SiteLimits limits() {
    return limits;
  }

  Optional<PrivacyBudget> budget() {
    return budget;
  }

  boolean stays() {
    return stay;
  }
}
