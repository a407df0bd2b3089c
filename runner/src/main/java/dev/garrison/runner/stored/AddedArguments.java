package dev.garrison.runner.stored;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Iterables;
import com.google.common.collect.Maps;
import com.google.common.collect.Sets;
import com.google.gson.JsonObject;
import dev.garrison.core.Arg;
import dev.garrison.core.ArgGroup;
import dev.garrison.core.OptionValues;
import dev.garrison.core.PluginDescription;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.Retired;
import dev.garrison.experiments.bundled.Csv;
import dev.garrison.runner.options.Flags;
import dev.garrison.runner.options.PluginTree;
import java.lang.reflect.Constructor;
import java.lang.reflect.Parameter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Gives a meaning to arguments that plugins gained after a run was stored: {@link Arg#earlier} if
 * the plugin declares that, otherwise the default.
 */
public final class AddedArguments {
  /** Format 2 had these arguments, but did not write them out in nested plugins. */
  private static final ImmutableSet<String> NESTED_IN_FORMAT_2 =
      ImmutableSet.of("optimal-little,columns:0", "optimal-empire,columns:0");

  private final PluginTree tree;

  /** Uses the plugins as the registry has them now. */
  public AddedArguments(PluginRegistry registry) {
    this.tree = new PluginTree(registry);
  }

  /**
   * A copy of a new run's identity, in which nested plugins state each argument that has an earlier
   * value. Only runs from before such an argument lack it then.
   */
  public JsonObject writtenOut(JsonObject identity) {
    return tree.rewrite(
        identity,
        (plugin, spec, nested) -> {
          Map<String, String> earlier = earlier(plugin.type());
          return RetiredForms.remove(plugin, spec, nested)
              .withDefaults(Maps.filterKeys(defaults(plugin), earlier::containsKey));
        });
  }

  /** A copy of a stored identity with all arguments of today, in today's order. */
  public JsonObject complete(JsonObject identity) {
    return tree.rewrite(
        identity,
        (plugin, spec, nested) -> {
          Map<String, String> args = nested ? new LinkedHashMap<>() : defaults(plugin);
          args.putAll(
              withEarlier(plugin, RetiredForms.remove(plugin, spec, nested), nested).args());
          return new PluginSpec(spec.name(), ImmutableMap.copyOf(args));
        });
  }

  /** A stored run's options, with the earlier values that its identity lacks. */
  OptionValues complete(OptionValues stored, JsonObject identity) {
    JsonObject completed = tree.rewrite(identity, AddedArguments::withEarlier);
    PluginTree.Rewrite withoutUnset = (plugin, spec, nested) -> PluginTree.withoutUnset(spec);
    OptionValues options = stored;
    for (String option : identity.keySet()) {
      if (!completed.get(option).equals(identity.get(option))) {
        List<PluginSpec> specs =
            PluginTree.plugins(completed.get(option)).stream()
                .map(json -> tree.rewrite(option, json, withoutUnset))
                .toList();
        options = replace(options, option, specs);
      }
    }
    return options;
  }

  /**
   * The earlier values that a run uses although its command does not give them, each like {@code
   * optimal-little,columns:0}; and {@link SavedRun#RFA}, if that holds.
   */
  public Set<String> inheritedBy(SavedRun run) {
    Set<String> recorded = run.inherited();
    Set<String> inherited = new TreeSet<>(Sets.intersection(recorded, Set.of(SavedRun.RFA)));
    PluginTree.Rewrite collect =
        (plugin, spec, nested) -> {
          PluginSpec whole = withEarlier(plugin, RetiredForms.remove(plugin, spec, nested), nested);
          for (Map.Entry<String, String> arg : whole.args().entrySet()) {
            String name = name(plugin, arg.getKey(), arg.getValue());
            if (!spec.args().containsKey(arg.getKey()) || recorded.contains(name)) {
              inherited.add(name);
            }
          }
          return whole;
        };
    run.get(json -> tree.rewrite(run.identity().json(), collect));
    return inherited;
  }

  /**
   * Adds inherited values to a command, where it does not give the argument.
   *
   * @param specs the plugins that the option stands for, whether it is given or not
   * @param inherited from {@link #inheritedBy}
   */
  public OptionValues inherit(
      OptionValues command, String option, List<PluginSpec> specs, Set<String> inherited) {
    PluginTree.Rewrite add =
        (plugin, spec, nested) ->
            spec.withDefaults(
                Maps.filterEntries(
                    earlier(plugin.type()),
                    arg -> inherited.contains(name(plugin, arg.getKey(), arg.getValue()))));
    List<PluginSpec> changed = specs.stream().map(spec -> tree.rewrite(option, spec, add)).toList();
    return changed.equals(specs) ? command : replace(command, option, changed);
  }

  static OptionValues replace(OptionValues options, String option, List<PluginSpec> specs) {
    OptionValues replaced =
        options
            .without(Set.of(option + "-args"))
            .with(option, specs.stream().map(PluginSpec::toString).toList());
    // Shorthands stay options of their own, since they outlast --from RUN --experiment OTHER
    for (String shorthand :
        Iterables.concat(
            Flags.SHORTHANDS, List.of(Flags.TEST_DATA.name(), Flags.VALIDATION_DATA.name()))) {
      if (option.equals("experiment")
          && options.has(shorthand)
          && specs.get(0).args().containsKey(shorthand)) {
        replaced = replaced.with(shorthand, specs.get(0).args().get(shorthand));
      }
    }
    return replaced;
  }

  private static PluginSpec withEarlier(PluginDescription plugin, PluginSpec spec, boolean nested) {
    Map<String, String> earlier = earlier(plugin.type());
    if (plugin.type() == Csv.class && !PluginTree.withoutUnset(spec).args().containsKey("source")) {
      earlier.remove("notation");
    }
    return Retired.withSuccessors(plugin.type(), spec)
        .withDefaults(
            Maps.filterEntries(
                earlier,
                arg ->
                    !nested
                        || !NESTED_IN_FORMAT_2.contains(
                            name(plugin, arg.getKey(), arg.getValue()))));
  }

  private static String name(PluginDescription plugin, String key, String value) {
    return PluginSpec.of(plugin.name()).set(key, value).toString();
  }

  private static Map<String, String> defaults(PluginDescription plugin) {
    Map<String, String> values = new LinkedHashMap<>();
    plugin.arguments().forEach(argument -> values.put(argument.name(), argument.defaultValue()));
    return values;
  }

  private static Map<String, String> earlier(Class<?> type) {
    Map<String, String> values = new TreeMap<>();
    for (Constructor<?> constructor : type.getConstructors()) {
      for (Parameter parameter : constructor.getParameters()) {
        Arg arg = parameter.getAnnotation(Arg.class);
        if (parameter.isAnnotationPresent(ArgGroup.class)) {
          values.putAll(earlier(parameter.getType()));
        } else if (arg != null && !arg.earlier().equals(Arg.NONE)) {
          values.put(arg.name(), arg.earlier());
        }
      }
    }
    return values;
  }
}
