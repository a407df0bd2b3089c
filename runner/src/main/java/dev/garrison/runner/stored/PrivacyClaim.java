package dev.garrison.runner.stored;

import com.google.common.math.LongMath;
import dev.garrison.core.OptionValues;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.experiments.privacy.PrivacyBounds;
import dev.garrison.experiments.privacy.SampledGaussian;
import dev.garrison.experiments.sites.Persons;
import dev.garrison.experiments.sites.SiteData;
import dev.garrison.results.scores.Scores;
import dev.garrison.runner.options.Flags;
import dev.garrison.runner.options.HostFlags;
import dev.garrison.runner.options.PrivacyRequest;
import dev.garrison.runner.options.RunOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The ε of a private run, from its identity. It counts every worker at every step. Immutable. */
public final class PrivacyClaim {
  /** Its name in the result line, and among the scores. */
  public static final String KEY = Scores.EPSILON;

  /** The topic of a run's note on what its sites protect, like {@code each patient at zurich}. */
  public static final String UNITS = "privacy-unit";

  /** The topic of a run's note that spent budgets have ended it early. */
  public static final String SPENT = "privacy-budget";

  private final PrivacyRequest settings;
  private final int localSteps;
  private final boolean simulated;

  private PrivacyClaim(Identity identity) {
    settings = PrivacyRequest.stored(identity.text(Flags.PRIVACY).orElseThrow());
    localSteps = identity.number(Flags.LOCAL_STEPS, 1);
    simulated = !identity.has(HostFlags.SITES);
  }

  /** That of a run; empty if it is not private. */
  public static Optional<PrivacyClaim> of(Identity identity) {
    return identity.has(Flags.PRIVACY) ? Optional.of(new PrivacyClaim(identity)) : Optional.empty();
  }

  /** Options that keep the noise which a stored run has solved for, whatever their length. */
  public static OptionValues inherit(OptionValues options, Identity identity) {
    String name = Flags.PRIVACY.name();
    Optional<PrivacyClaim> stored = of(identity);
    if (stored.isEmpty()
        || Flags.PRIVACY.find(options).map(PrivacyRequest::hasNoise).orElse(true)) {
      return options;
    }
    String noise = PrivacyBounds.text(stored.get().settings.noise());
    return options.with(name, options.text(name).orElseThrow() + ",noise:" + noise);
  }

  /** Refuses to go on privately from steps that were made in another way. */
  public static void checkResume(Identity before, Identity now) {
    for (RunOption<?> option : List.of(Flags.PRIVACY, Flags.LOCAL_STEPS, HostFlags.SITES)) {
      if (of(now).isPresent() && !before.text(option).equals(now.text(option))) {
        throw Flags.PRIVACY.refusal(
            "the earlier steps differ in %s, so this run's epsilon would not hold for them; keep their settings, or begin a new run"
                .formatted(option));
      }
    }
  }

  /**
   * Refuses a run that would exceed the ε that it asks for.
   *
   * @param last its last step; not positive if it has no end
   */
  public void checkLimit(PrivacyRequest request, long last) {
    Optional<Double> limit = request.limit();
    if (limit.isPresent() && (last <= 0 || exact(last) > limit.get())) {
      throw Flags.PRIVACY.refusal(
          "at noise %s, %s, which is above epsilon:%s; end earlier with --until-step, or raise epsilon"
              .formatted(
                  PrivacyBounds.text(settings.noise()),
                  last <= 0
                      ? "an endless run has no finite epsilon"
                      : "step %s has epsilon %s".formatted(last, PrivacyBounds.text(epsilon(last))),
                  PrivacyBounds.text(limit.get())));
    }
  }

  /** Refuses to simulate an ε for rows on tables that show persons. */
  public void checkUnit(PluginRegistry registry, PluginSpec experiment, List<String> siteData) {
    if (!simulated) {
      return;
    }
    List<PluginSpec> sources = new ArrayList<>(List.of(experiment));
    for (String site : siteData) {
      sources.add(PluginSpec.parse(site));
    }
    for (PluginSpec source : sources) {
      Optional<Persons> found = SiteData.tableOf(registry, source).flatMap(Persons::in);
      if (found.isPresent()) {
        throw Flags.PRIVACY.refusal(
            "%s, and this run's epsilon would hold only for single rows; add unit:row to accept that, or train at sites with unit:%s in their --privacy-budget"
                .formatted(found.get().evidence(), found.get().column()));
      }
    }
  }

  private double exact(long steps) {
    return new SampledGaussian(settings.rate(), settings.noise())
        .epsilon(LongMath.saturatedMultiply(steps, localSteps), settings.delta());
  }

  /** The δ at which ε holds. */
  public double delta() {
    return settings.delta();
  }

  /** Whether the noise follows from the seed, and so protects nobody. */
  public boolean isSimulated() {
    return simulated;
  }

  /** The ε after some steps, rounded up. */
  public double epsilon(long steps) {
    return PrivacyBounds.roundedUp(exact(steps));
  }

  /** The same with the {@link #UNITS} among a run's notes. */
  public String text(long steps, Map<String, String> notes) {
    return "epsilon %s at delta %s for %s, from up to %s gradients at rate %s and noise %s; %s"
        .formatted(
            PrivacyBounds.text(epsilon(steps)),
            PrivacyBounds.text(settings.delta()),
            notes.getOrDefault(UNITS, "each example"),
            steps * localSteps,
            PrivacyBounds.text(settings.rate()),
            PrivacyBounds.text(settings.noise()),
            simulated
                ? "this is simulated, and protects nobody, since the noise follows from the seed"
                : "a site's ledger also counts repeated steps and other runs");
  }
}
