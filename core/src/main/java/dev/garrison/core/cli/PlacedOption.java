package dev.garrison.core.cli;

import dev.garrison.core.cli.Option.Arity;
import java.util.ArrayList;
import java.util.List;
import org.apache.commons.cli.Option;

/** An option that knows where the help lists it, and which option it stands for. */
final class PlacedOption extends Option {
  private static final long serialVersionUID = 1;

  /** The group of options that are only there to be refused or ignored. */
  static final String UNLISTED = "unlisted";

  private final String group;
  private final String meant;

  private PlacedOption(Option plain, String group, String meant) {
    super(plain.getOpt(), plain.getLongOpt(), plain.hasArg(), plain.getDescription());
    setArgs(plain.getArgs());
    setArgName(plain.getArgName());
    setOptionalArg(plain.hasOptionalArg());
    this.group = group;
    this.meant = meant;
  }

  /** Translates a declaration for Commons CLI, with its alias and a plugin's arguments. */
  static List<Option> of(dev.garrison.core.cli.Option<?> declared, String group) {
    String name = declared.name();
    Option.Builder plain =
        Option.builder(declared.shortName().orElse(null)).longOpt(name).desc(declared.help());
    switch (declared.arity()) {
      case NONE -> {}
      case OPTIONAL -> plain.hasArg().optionalArg(true);
      case ONE -> plain.hasArg();
      case MANY -> plain.hasArgs().optionalArg(true);
      case PLUGIN -> plain.hasArg().desc(declared.help() + "; NAME[,key:value]*");
    }
    if (!declared.isSwitch()) {
      plain.argName(declared.placeholder());
    }
    List<Option> all = new ArrayList<>(List.of(new PlacedOption(plain.get(), group, name)));
    if (declared.arity() == Arity.PLUGIN) {
      all.addAll(
          of(
              new OptionSet().many(declared.argsName(), "KEY:VALUE", "arguments of the " + name),
              group));
    }
    if (declared.alias().isPresent()) {
      plain.option(null).longOpt(declared.alias().get()).desc("same as --" + name);
      all.add(new PlacedOption(plain.optionalArg(false).numberOfArgs(1).get(), group, name));
    }
    return all;
  }

  /** Its heading; empty for none. */
  static String group(Option option) {
    return option instanceof PlacedOption placed ? placed.group : "";
  }

  /** The name under which programs read it. */
  static String meant(Option option) {
    return option instanceof PlacedOption placed ? placed.meant : option.getLongOpt();
  }
}
