package dev.garrison.compare.redteam;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Sets;
import dev.garrison.core.OptionValues;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.cli.Arguments;
import dev.garrison.runner.cli.CommandLineOptions;
import dev.garrison.runner.defence.DefenceSpec;
import dev.garrison.runner.options.Flags;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * What the user typed for a red team, as opposed to what Garrison added. Another build may choose
 * differently for the same command, so only the typed part tells two red teams apart. Immutable.
 *
 * @param given the command line before any choice
 * @param operands the short form's file and the arguments of its reader; empty for the full form
 */
record TypedOptions(OptionValues given, List<String> operands) {
  /** The reader's arguments that say what is learned from which file. Garrison chooses none. */
  private static final ImmutableSet<String> TASK =
      ImmutableSet.of("file", "data-dir", CommandLineOptions.LABEL, Flags.SOURCE.name());

  private static final Set<String> DEFENCE = Flags.names(DefenceSpec.OPTIONS::contains);

  static TypedOptions of(Arguments command) {
    return new TypedOptions(command, command.operands());
  }

  /**
   * Returns whether two settings differ in an option only by what Garrison may have chosen.
   *
   * @param name the option with its two dashes
   * @param here the values of this command, with Garrison's choices
   * @param there the stored values, which do not say who chose them
   */
  boolean leavesOpen(String name, Map<String, String> here, Map<String, String> there) {
    String option = name.replaceFirst("^--", "");
    boolean isShortForm = !operands.isEmpty();
    if (isShortForm && option.equals(Flags.EXPERIMENT.name())) {
      return there.containsKey(name)
          && readsAsTyped(PluginSpec.parse(here.get(name)), PluginSpec.parse(there.get(name)));
    }
    if (given.has(option)) {
      // A plain rate becomes the peak of a chosen schedule
      return option.equals(Flags.LEARNING_RATE.name())
          && !given.text(option).orElse("").equals(here.get(name));
    }
    return isShortForm
        || here.containsKey(name)
        || (DefenceSpec.isLeftOpen(given) && DEFENCE.contains(option));
  }

  private boolean readsAsTyped(PluginSpec here, PluginSpec there) {
    boolean sameTask =
        here.name().equals(there.name())
            && TASK.stream().allMatch(key -> items(here, key).equals(items(there, key)));
    List<String> arguments = new ArrayList<>(given.all(Flags.EXPERIMENT.argsName()));
    arguments.addAll(operands.subList(1, operands.size()));
    return sameTask && arguments.stream().allMatch(argument -> isKept(argument, here, there));
  }

  /** Garrison may add to a typed list, like that of the dropped columns, but removes nothing. */
  private static boolean isKept(String argument, PluginSpec here, PluginSpec there) {
    PluginSpec typed = PluginSpec.of(here.name()).with(List.of(argument));
    return typed.args().keySet().stream()
        .allMatch(
            key ->
                items(there, key)
                    .containsAll(Sets.intersection(items(typed, key), items(here, key))));
  }

  private static Set<String> items(PluginSpec spec, String key) {
    return ImmutableSet.copyOf(
        Splitter.on(',').trimResults().omitEmptyStrings().split(spec.args().getOrDefault(key, "")));
  }
}
