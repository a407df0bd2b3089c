package dev.garrison.runner.config;

import dev.garrison.core.OptionValues;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.runner.options.Abilities;
import dev.garrison.runner.options.HostFlags;
import dev.garrison.runner.state.RetiredStage;
import dev.garrison.runner.stored.Corrections;
import dev.garrison.runner.stored.SavedRun;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/** The options that {@code --from} takes from a stored run. */
final class RepeatedRun {
  private static final Logger LOG = LogManager.getLogger();

  private RepeatedRun() {}

  /**
   * Includes the earlier values of arguments that the run's plugins have gained since.
   *
   * @param given the options beside {@code --from}, which may say where the plugins are now
   */
  static OptionValues options(SavedRun run, OptionValues given) {
    if (!run.hasIdentity()) {
      return run.options();
    }
    boolean replaced = ConfigFile.HOSTING.stream().anyMatch(given::has);
    // A missing jar is reported when the run starts, perhaps on another machine
    try (PluginRegistry registry = Abilities.pluginsAtHand(replaced ? given : run.options())) {
      // A resumed run says this itself
      if (!isResumed(run, given)) {
        run.get(json -> Corrections.since(registry, run.format(), run.identity().json()))
            .forEach(text -> LOG.warn("since that run: {}", text));
      }
      OptionValues upgraded = RetiredStage.replacedIn(run.options(registry), run);
      return withoutReplacedArguments(upgraded, run.options(), given);
    }
  }

  private static boolean isResumed(SavedRun run, OptionValues given) {
    Path own = run.folder().toAbsolutePath().normalize();
    return !HostFlags.OVERWRITE.isGiven(given)
        && HostFlags.CHECKPOINT_DIR
            .get(given)
            .filter(dir -> dir.toAbsolutePath().normalize().equals(own))
            .isPresent();
  }

  /**
   * An option like {@code --attack-args} replaces the stored one. An upgrade writes all arguments
   * into the plugin's own option, so those of both lists are removed from there.
   */
  private static OptionValues withoutReplacedArguments(
      OptionValues upgraded, OptionValues stored, OptionValues given) {
    OptionValues options = upgraded;
    for (String option : upgraded.given()) {
      String split = option + "-args";
      String text = upgraded.text(option).orElse("");
      if (given.has(split) && text.contains(",")) {
        List<String> keys =
            Stream.concat(stored.all(split).stream(), given.all(split).stream())
                .map(word -> word.replaceFirst("(?s)[:=].*", "").strip().replace('_', '-'))
                .toList();
        options = options.with(option, PluginSpec.parse(text).without(keys));
      }
    }
    return options;
  }
}
