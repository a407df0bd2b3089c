package dev.garrison.runner.options;

import dev.garrison.cluster.update.SiteTraining;
import dev.garrison.core.OptionValues;
import dev.garrison.core.PluginSpec;
import dev.garrison.experiments.privacy.PrivacyBounds;
import java.util.Collections;
import java.util.List;

/** Reads {@code --site-training}. */
public final class SiteTrainingOption {
  private SiteTrainingOption() {}

  /** The settings of each of n seats; none without the option. */
  public static List<SiteTraining> read(OptionValues options, int n) {
    List<SiteTraining> given =
        Flags.SITE_TRAINING.find(options).orElse(List.of()).stream()
            .map(SiteTrainingOption::parse)
            .toList();
    if (given.size() > 1 && given.size() != n) {
      throw Flags.SITE_TRAINING.refusal(
          "got %s settings for %s sites; give one for all, or one for each, with \"default\" for a site that does not differ"
              .formatted(given.size(), n));
    }
    given.forEach(site -> check(site, options));
    return given.size() == 1 ? Collections.nCopies(n, given.get(0)) : given;
  }

  private static SiteTraining parse(String text) {
    String spec = text.equals("default") ? "site" : "site," + text;
    return Flags.SITE_TRAINING.blamedFor(() -> PluginSpec.parse(spec).bind(SiteTraining.class));
  }

  private static void check(SiteTraining site, OptionValues options) {
    boolean isPrivate = Flags.PRIVACY.isGiven(options);
    if (site.epochs().isPresent() && isPrivate) {
      throw PrivacyRequest.uncovered(Flags.SITE_TRAINING, "epochs changes the number of gradients");
    } else if (site.epochs().isPresent() && !Flags.LOCAL_STEPS.isGiven(options)) {
      throw Flags.SITE_TRAINING.refusal(
          "epochs replaces a site's number of local steps; add --local-steps 1 and a --local-learning-rate");
    } else if (site.noiseFactor().isPresent() && !isPrivate) {
      throw Flags.SITE_TRAINING.refusal(
          "noise-factor multiplies the noise of --privacy; add that option, or leave the factor out");
    } else if (site.noiseFactor().isPresent()) {
      double noise = Flags.PRIVACY.get(options).noise() * site.noiseFactor().getAsDouble();
      Flags.SITE_TRAINING.blamedFor(() -> PrivacyBounds.noise(noise));
    }
  }
}
