package dev.garrison.runner.cli;

import dev.garrison.core.cli.OptionSet;
import dev.garrison.runner.options.Flags;
import dev.garrison.runner.options.OptionGroup;
import dev.garrison.runner.options.RunOption;
import org.apache.commons.cli.Options;

/** Every option of the runner: those of AggregaThor, and Garrison's own. */
public final class CommandLineOptions {
  /** The option of the short form, {@code garrison train FILE --label NAME}. No run stores it. */
  public static final String LABEL = "label";

  private CommandLineOptions() {}

  /** Creates all options. */
  public static Options all() {
    return complete(OptionSet.withHelp());
  }

  /** Creates all options and {@link #LABEL}. */
  public static Options withLabel() {
    OptionSet set = OptionSet.withHelp();
    set.one(
        LABEL,
        "NAME",
        "with a table as FILE: the column to predict, by name, by position from 0, or last");
    return complete(set);
  }

  private static Options complete(OptionSet set) {
    for (OptionGroup group : Flags.groups()) {
      set.group(group.heading());
      group.options().forEach(option -> add(option, set));
    }

    return set.options();
  }

  private static void add(RunOption<?> option, OptionSet set) {
    String name = option.name();
    switch (option.arity()) {
      case NONE -> set.flag(name, option.help());
      case OPTIONAL -> set.maybe(name, option.placeholder(), option.help());
      case ONE -> set.one(name, option.placeholder(), option.help());
      case MANY -> set.many(name, option.placeholder(), option.help());
      case PLUGIN -> {
        set.one(name, option.placeholder(), option.help() + "; NAME[,key:value]*");
        set.many(option.argsName(), "KEY:VALUE", "arguments of the " + name);
      }
    }
    option.alias().ifPresent(alias -> set.alias(alias, name));
  }
}
