package dev.garrison.runner.stored;

import com.google.common.collect.ImmutableTable;
import com.google.common.collect.Maps;
import com.google.gson.JsonObject;
import dev.garrison.core.OptionValues;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.runner.options.Flags;
import dev.garrison.runner.options.PluginTree;
import java.util.List;
import java.util.Optional;

/** Lets a stored run keep the defaults of its rule and optimizer that have changed since. */
public final class EarlierDefaults {
  /** By plugin and argument. A nested plugin gets its value from {@link AddedArguments}. */
  private static final ImmutableTable<String, String, String> VALUES =
      ImmutableTable.<String, String, String>builder()
          .put("adam", "opt-epsilon", "1")
          .put("centered-clipping", "tau", "10")
          .put("scc", "tau", "1")
          .buildOrThrow();

  private static final List<String> OPTIONS =
      List.of(Flags.AGGREGATOR.name(), Flags.STATE_AGGREGATOR.name(), Flags.OPTIMIZER.name());

  private EarlierDefaults() {}

  /** Returns a run's options, or a command that resumes it, with such values spelled out. */
  public static OptionValues namedIn(OptionValues options, SavedRun run, PluginRegistry registry) {
    if (!run.mayNameRetired()) {
      return options;
    }
    PluginTree tree = new PluginTree(registry);
    OptionValues current = options;
    for (String option : OPTIONS) {
      if (!(run.identity().json().get(option) instanceof JsonObject used)) {
        continue;
      }
      PluginSpec stored = run.get(json -> PluginTree.spec(used));
      Optional<PluginSpec> given = options.plugin(option);
      if (given.isEmpty()) {
        continue;
      }
      PluginSpec whole =
          tree.rewrite(
              option,
              given.get(),
              (plugin, spec, nested) ->
                  !nested && plugin.name().equals(stored.name()) ? completed(spec, stored) : spec);
      if (!whole.equals(given.get())) {
        current = AddedArguments.replace(current, option, List.of(whole));
      }
    }
    return current;
  }

  private static PluginSpec completed(PluginSpec given, PluginSpec stored) {
    return given.withDefaults(
        Maps.difference(VALUES.row(stored.name()), stored.args()).entriesInCommon());
  }
}
