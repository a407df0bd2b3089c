package dev.garrison.runner.cli;

import com.google.common.collect.ImmutableList;
import dev.garrison.core.OptionValues;
import dev.garrison.core.cli.OptionSet;
import dev.garrison.runner.options.Flags;
import dev.garrison.runner.options.OptionGroup;
import java.nio.file.Path;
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

  /** Reads another command's {@code --plugins} as the runner reads its own. */
  public static ImmutableList<Path> plugins(OptionValues options, String name) {
    return Flags.plugins(OptionValues.none().with(Flags.PLUGINS.name(), options.all(name)));
  }

  /**
   * Creates the options of {@link #withLabel} and a command's own, which replace any of their
   * names.
   */
  public static Options beside(OptionSet own) {
    Options all = withLabel();
    own.options().getOptions().forEach(all::addOption);
    return all;
  }

  private static Options complete(OptionSet set) {
    for (OptionGroup group : Flags.groups()) {
      group.options().forEach(set.group(group.heading())::with);
    }

    return set.options();
  }
}
