package dev.garrison.cloud;

import com.google.common.base.Ascii;
import dev.garrison.core.NearestName;
import dev.garrison.core.UserException;
import dev.garrison.core.cli.OptionSet;
import dev.garrison.runner.cli.CommandSyntax;
import java.util.Arrays;
import java.util.List;

/** What {@code bin/cloud} can do, with the options of each. */
enum Verb {
  /** Asks for machines. */
  LAUNCH(
      "CONFIG",
      "asks Amazon for the machines that are missing, and waits until they run",
      "First shows the request and its cost. Repeating the command launches no duplicates.",
      yes("launch without asking for confirmation")),

  /** Shows machines. */
  LIST("CONFIG", "shows the cluster's machines", "", new OptionSet()),

  /** Writes down where they are. */
  GET_HOSTS(
      "CONFIG",
      "writes the machines' addresses into a file, the master's first",
      "The file is for garrison deploy --cluster @hosts_address.",
      CloudRequest.OF_HOSTS_FILE),

  /** Runs a command. */
  RUN_COMMAND(
      "CONFIG COMMAND",
      "runs a command on all machines in parallel, over SSH",
      "Each line of output is prefixed with its machine's address. Ctrl-C ends the"
          + " connections; the commands may keep running.",
      CloudRequest.OF_SSH),

  /** Ends Garrison's processes. */
  KILL(
      "CONFIG",
      "ends Garrison's processes on the machines; the machines stay",
      "Only the SSH user's processes. They have 30 s to shut down gracefully. A garrison"
          + " deploy that runs elsewhere starts its nodes again: end that one first.",
      CloudRequest.OF_SSH),

  /** Ends machines. */
  SHUTDOWN(
      "CONFIG",
      "terminates the cluster's machines, and no others",
      "What is on their disks is lost.",
      yes("do not ask before"));

  private static final String FOOTER =
      "\nCONFIG is a JSON file that describes the machines; docs/schedulers.md has its keys.";

  private final String summary;

  @SuppressWarnings("ImmutableEnumChecker") // It is constant once the constructor has filled it
  private final CommandSyntax syntax;

  Verb(String operands, String summary, String more, OptionSet own) {
    this.summary = summary;
    String header = Ascii.toUpperCase(summary.charAt(0)) + summary.substring(1) + ". " + more;
    syntax =
        new CommandSyntax(
            "garrison cloud " + this + " " + operands + " [options]",
            header.strip() + "\n\nOptions:",
            FOOTER,
            operands.split(" "));
    syntax.with(own).with(CloudRequest.ENDPOINT);
  }

  private static OptionSet yes(String help) {
    return new OptionSet().with(CloudRequest.YES.describedAs(help));
  }

  /** Its options, its operands and its help. */
  CommandSyntax syntax() {
    return syntax;
  }

  /**
   * Reads the first word of a command line.
   *
   * @throws UserException if it is none
   */
  static Verb parse(String word) {
    for (Verb verb : values()) {
      if (verb.toString().equals(word)) {
        return verb;
      }
    }
    List<String> all = Arrays.stream(values()).map(Verb::toString).toList();
    String remedy =
        NearestName.of(word, all)
            .map(near -> "did you mean \"" + near + "\"?")
            .orElse("there are " + String.join(", ", all));
    throw new UserException("unknown verb \"%s\"; %s".formatted(word, remedy));
  }

  /** What it does, in a line. */
  String summary() {
    return summary;
  }

  /** As on a command line. */
  @Override
  public String toString() {
    return Ascii.toLowerCase(name());
  }
}
