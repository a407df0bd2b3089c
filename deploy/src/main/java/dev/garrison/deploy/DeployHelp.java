package dev.garrison.deploy;

import dev.garrison.core.cli.HelpText;

/** The text of {@code --help}. */
final class DeployHelp {
  private static final String HEADER =
      "Starts the nodes of a cluster over SSH, Slurm, MPI or kubectl, trains, and takes them down."
          + " CLUSTER is a file of JSON or of hosts, or any other value of --cluster. RUN is a JSON file with the options of"
          + " garrison train, which may also follow as ordinary words, or the folder of a run to resume, which alone also names its cluster."
          + " Without a run, the cluster stays up.\n\nOptions:";
  private static final String FOOTER =
      "\nThe nodes end when this program does, however it ends. Exit status: 0 ended by a"
          + " signal; 1 too few nodes came up, none is left, or the machine failed; 2 a mistake in the"
          + " command; 130 ended at once by a second Ctrl-C; with --runner, the runner's.";

  private DeployHelp() {}

  /**
   * @param width of the terminal in characters, at least 40
   */
  static String text(int width) {
    return HelpText.of(
        width, "garrison deploy CLUSTER [RUN] [options]", HEADER, DeployOptions.all(), FOOTER);
  }
}
