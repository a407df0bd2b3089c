package dev.garrison.runner.cli;

import dev.garrison.core.cli.OptionSet;
import dev.garrison.runner.options.internal.Flags;
import dev.garrison.runner.options.internal.OptionGroup;
import dev.garrison.runner.options.internal.RunOption;
import org.apache.commons.cli.Options;

/** Every option of the runner: those of AggregaThor, and Garrison's own. */
public final class CommandLineOptions {
  private CommandLineOptions() {}

  /** Creates all options. */
  public static Options all() {
    OptionSet set = OptionSet.withHelp();
    for (OptionGroup group : Flags.groups()) {
      set.group(group.heading());
      group.options().forEach(option -> add(option, set));
    }
    set.unlisted();
    set.flag("use-tpu", "not supported");
    set.flag("reuse-tpu", "not supported");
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
