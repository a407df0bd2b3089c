package dev.garrison.runner.stored;

import com.google.gson.JsonObject;
import dev.garrison.core.OptionValues;
import dev.garrison.core.PluginDescription;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.Retired;
import dev.garrison.runner.options.Flags;
import dev.garrison.runner.options.PluginTree;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Applies the table of {@link Retired} arguments to a run's options and identity. */
public final class RetiredForms {
  private final PluginTree tree;

  /** Uses the registry to find the plugins, nested ones too. */
  public RetiredForms(PluginRegistry registry) {
    this.tree = new PluginTree(registry);
  }

  /** Returns the options without retired arguments. The others stay as they were written. */
  public OptionValues removedFrom(OptionValues options) {
    OptionValues current = options;
    for (String option : options.given()) {
      // A shorthand like --model may hold a path, which is no spec
      if (tree.kind(option).isEmpty() || Flags.SHORTHANDS.contains(option)) {
        continue;
      }
      List<PluginSpec> specs = new ArrayList<>();
      for (String text : options.all(option)) {
        specs.add(OptionValues.spec(option, text, options.all(option + "-args")));
      }
      List<PluginSpec> changed =
          specs.stream().map(spec -> tree.rewrite(option, spec, RetiredForms::remove)).toList();
      if (!changed.equals(specs)) {
        current = AddedArguments.replace(current, option, changed);
      }
    }
    return current;
  }

  /** Returns a sentence for each retired value that made a stored run compute something else. */
  List<String> effects(int format, JsonObject identity) {
    Set<String> effects = new LinkedHashSet<>();
    tree.rewrite(
        identity,
        (plugin, spec, nested) -> {
          for (Retired.Argument argument : Retired.argumentsOf(plugin.type()).values()) {
            if (argument.affects(spec.args(), format, identity)) {
              effects.add(plugin.name() + " " + argument.effect());
            }
          }
          return spec;
        });
    return List.copyOf(effects);
  }

  /** A {@link PluginTree.Rewrite} that leaves retired arguments out. */
  static PluginSpec remove(PluginDescription plugin, PluginSpec spec, boolean nested) {
    Set<String> retired = new LinkedHashSet<>(Retired.argumentsOf(plugin.type()).keySet());
    // A user's plugin may declare a name that one of its argument groups had
    plugin.arguments().forEach(argument -> retired.remove(argument.name()));
    return Retired.withSuccessors(plugin.type(), spec).without(retired);
  }
}
