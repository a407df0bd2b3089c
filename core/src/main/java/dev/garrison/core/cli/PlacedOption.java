package dev.garrison.core.cli;

import org.apache.commons.cli.Option;

/** An option that knows where the help lists it, and which option it stands for. */
final class PlacedOption extends Option {
  private static final long serialVersionUID = 1;

  /** The group of options that are only there to be refused or ignored. */
  static final String UNLISTED = "unlisted";

  private final String group;
  private final String meant;

  PlacedOption(Option plain, String group, String meant) {
    super(plain.getOpt(), plain.getLongOpt(), plain.hasArg(), plain.getDescription());
    setArgs(plain.getArgs());
    setArgName(plain.getArgName());
    setOptionalArg(plain.hasOptionalArg());
    this.group = group;
    this.meant = meant;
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
