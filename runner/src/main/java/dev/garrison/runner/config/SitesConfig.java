package dev.garrison.runner.config;

import dev.garrison.core.OptionValues;
import dev.garrison.runner.options.HostFlags;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The server of real sites.
 *
 * @param folder the federation's
 * @param address where it listens, as it was given
 * @param minSites how many sites it waits for; empty for all at the start, and then as many as the
 *     rule needs
 * @param deliverTo the sites that get a complete run's model, in place of any training
 * @param settings values for the Python sites' own code
 * @param metrics whether Java sites report further scores
 * @param forgesUpdates whether an attack replaces some sites' updates
 */
public record SitesConfig(
    Optional<Path> folder,
    Optional<String> address,
    Optional<Integer> minSites,
    List<String> deliverTo,
    Map<String, String> settings,
    boolean metrics,
    boolean forgesUpdates) {
  static Optional<SitesConfig> read(OptionValues options) {
    if (!HostFlags.SITES.isGiven(options)) {
      return Optional.empty();
    }
    return Optional.of(
        new SitesConfig(
            HostFlags.SITES.get(options),
            HostFlags.LISTEN.find(options),
            HostFlags.MIN_SITES.find(options),
            HostFlags.DELIVER_TO.get(options),
            HostFlags.SITE_SETTINGS.find(options).orElse(Map.of()),
            HostFlags.SITE_METRICS.isGiven(options),
            HostFlags.FORGE_UPDATES.isGiven(options)));
  }
}
