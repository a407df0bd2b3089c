package dev.garrison.core.cli;

import org.apache.commons.cli.Option;
import org.apache.commons.cli.Options;

/** The options of a program, put together one by one in the order of its help. One thread. */
public final class OptionSet {
  private final Options options = new Options();
  private String group = "";

  /** With {@code --help}. */
  public static OptionSet withHelp() {
    OptionSet set = new OptionSet();
    set.add(
        Option.builder("h")
            .longOpt("help")
            .hasArg()
            .optionalArg(true)
            .argName("")
            .desc("show this help and exit")
            .get());
    return set;
  }

  /** All so far. */
  public Options options() {
    return options;
  }

  /** An option that stands for itself. */
  public void flag(String name, String text) {
    add(Option.builder().longOpt(name).desc(text).get());
  }

  /** An option with a value. */
  public void one(String name, String value, String text) {
    one(null, name, value, text);
  }

  /**
   * An option with a value and a short name.
   *
   * @param letter the short name; null for none
   */
  public void one(String letter, String name, String value, String text) {
    add(Option.builder(letter).longOpt(name).hasArg().argName(value).desc(text).get());
  }

  /** An option that may have a value. */
  public void maybe(String name, String value, String text) {
    add(Option.builder().longOpt(name).hasArg().optionalArg(true).argName(value).desc(text).get());
  }

  /** An option with any number of values. */
  public void many(String name, String value, String text) {
    add(Option.builder().longOpt(name).hasArgs().argName(value).optionalArg(true).desc(text).get());
  }

  /** The help lists the options from here on under a heading. */
  public void group(String heading) {
    group = heading;
  }

  /** The help does not list the options from here on. */
  public void unlisted() {
    group = PlacedOption.UNLISTED;
  }

  /** Another name for an earlier option with one value. */
  public void alias(String name, String meant) {
    Option plain =
        Option.builder()
            .longOpt(name)
            .hasArg()
            .argName(options.getOption(meant).getArgName())
            .desc("same as --" + meant)
            .get();
    options.addOption(new PlacedOption(plain, group, meant));
  }

  private void add(Option option) {
    options.addOption(new PlacedOption(option, group, option.getLongOpt()));
  }
}
