package dev.garrison.cloud;

import dev.garrison.core.cli.HelpText;
import dev.garrison.core.cli.OptionSet;

/** The text of {@code bin/cloud --help}; each verb has its own. */
final class CloudHelp {
  private static final String HEADER =
      "Machines on Amazon's EC2 for a cluster. CONFIG is a JSON file that describes them, as"
          + " examples/cloud/cluster.json does; docs/schedulers.md has its keys.\n\n";
  private static final String FOOTER =
      "\n\"garrison cloud VERB --help\" has the options of each. Credentials are those of Amazon's own command"
          + " line. Exit status: 0 done; 1 Amazon refused, a machine or a command failed, or you said"
          + " no; 2 a mistake in the command or in CONFIG; 130 ended by Ctrl-C.";

  private CloudHelp() {}

  /**
   * @param width of the terminal in characters, at least 40
   */
  static String text(int width) {
    StringBuilder verbs = new StringBuilder(HEADER);
    for (Verb verb : Verb.values()) {
      verbs.append(verb).append(": ").append(verb.summary()).append('\n');
    }
    return HelpText.of(
        width,
        "garrison cloud VERB CONFIG [options]",
        verbs + "\nOptions:",
        OptionSet.withHelp().options(),
        FOOTER);
  }
}
