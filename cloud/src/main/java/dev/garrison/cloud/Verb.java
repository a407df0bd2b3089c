package dev.garrison.cloud;

import com.google.common.base.Ascii;
import com.google.common.collect.ImmutableList;
import dev.garrison.core.NearestName;
import dev.garrison.core.UserException;
import dev.garrison.core.cli.HelpText;
import dev.garrison.core.cli.OptionSet;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import org.apache.commons.cli.Options;

/** What {@code bin/cloud} can do, with the options of each. */
enum Verb {
  /** Asks for machines. */
  LAUNCH(
      "CONFIG",
      "asks Amazon for the machines that are missing, and waits until they run",
      "First shows the request and its cost. Repeating the command launches no duplicates.",
      options -> options.flag("yes", "launch without asking for confirmation")),

  /** Shows machines. */
  LIST("CONFIG", "shows the cluster's machines", "", options -> {}),

  /** Writes down where they are. */
  GET_HOSTS(
      "CONFIG",
      "writes the machines' addresses into a file, the master's first",
      "The file is for garrison deploy --cluster @hosts_address.",
      options -> {
        options.flag("private", "private addresses, for use within the cluster; the default");
        options.flag("public", "public addresses");
        options.one("out", "FILE", "another file than hosts_address");
      }),

  /** Runs a command. */
  RUN_COMMAND(
      "CONFIG COMMAND",
      "runs a command on all machines in parallel, over SSH",
      "Each line of output is prefixed with its machine's address. Ctrl-C ends the"
          + " connections; the commands may keep running.",
      Verb::ssh),

  /** Ends Garrison's processes. */
  KILL(
      "CONFIG",
      "ends Garrison's processes on the machines; the machines stay",
      "Only the SSH user's processes. They have 30 s to shut down gracefully. A garrison"
          + " deploy that runs elsewhere starts its nodes again: end that one first.",
      Verb::ssh),

  /** Ends machines. */
  SHUTDOWN(
      "CONFIG",
      "terminates the cluster's machines, and no others",
      "What is on their disks is lost.",
      options -> options.flag("yes", "do not ask before"));

  private static final String FOOTER =
      "\nCONFIG is a JSON file that describes the machines; docs/schedulers.md has its keys.";

  private final ImmutableList<String> operands;
  private final String summary;
  private final String more;
  private final Consumer<OptionSet> own;

  Verb(String operands, String summary, String more, Consumer<OptionSet> own) {
    this.operands = ImmutableList.copyOf(operands.split(" "));
    this.summary = summary;
    this.more = more;
    this.own = own;
  }

  private static void ssh(OptionSet options) {
    options.one("on", "MACHINES", "only on these: ids, addresses, master, worker, with commas");
    options.flag("private", "use private addresses, from a machine in the same VPC");
    options.one("ssh", "PROGRAM", "the SSH client; default ssh");
  }

  /**
   * Reads the first word of a command line.
   *
   * @throws UserException if it is none
   */
  static Verb parse(String word) {
    List<String> all = Arrays.stream(values()).map(Verb::toString).toList();
    return Arrays.stream(values())
        .filter(verb -> verb.toString().equals(word))
        .findFirst()
        .orElseThrow(
            () ->
                new UserException(
                    "unknown verb \"%s\"; %s"
                        .formatted(
                            word,
                            NearestName.of(word, all)
                                .map(near -> "did you mean \"" + near + "\"?")
                                .orElse("there are " + String.join(", ", all)))));
  }

  /** Names of the words that stand for themselves behind it. */
  ImmutableList<String> operands() {
    return operands;
  }

  /** Its options. */
  Options options() {
    OptionSet set = OptionSet.withHelp();
    own.accept(set);
    set.one("endpoint", "URL", "another cloud that speaks EC2's protocol");
    return set.options();
  }

  /** What it does, in a line. */
  String summary() {
    return summary;
  }

  /**
   * The text of its {@code --help}.
   *
   * @param width of the terminal in characters, at least 40
   */
  String help(int width) {
    String usage = "garrison cloud " + this + " " + String.join(" ", operands) + " [options]";
    String header = Ascii.toUpperCase(summary.charAt(0)) + summary.substring(1) + ". " + more;
    return HelpText.of(width, usage, header.strip() + "\n\nOptions:", options(), FOOTER);
  }

  /** As on a command line. */
  @Override
  public String toString() {
    return Ascii.toLowerCase(name());
  }
}
