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
      "Says first what it will ask for and what that costs. Given again, it asks for nothing twice.",
      options -> options.flag("yes", "do not ask before it costs money")),

  /** Shows machines. */
  LIST("CONFIG", "shows the cluster's machines", "", options -> {}),

  /** Writes down where they are. */
  GET_HOSTS(
      "CONFIG",
      "writes the machines' addresses into a file, the master's first",
      "The file is for bin/deploy --cluster @hosts_address.",
      options -> {
        options.flag("private", "addresses by which the machines reach each other; the default");
        options.flag("public", "addresses by which all others reach them");
        options.one("out", "FILE", "another file than hosts_address");
      }),

  /** Runs a command. */
  RUN_COMMAND(
      "CONFIG COMMAND",
      "runs a command on all machines at a time, over SSH",
      "Every line that a machine says stands behind its address. Ctrl-C ends the connections; what"
          + " runs on the machines may go on.",
      Verb::ssh),

  /** Ends Garrison's processes. */
  KILL(
      "CONFIG",
      "ends Garrison's processes on the machines; the machines stay",
      "Only processes of the user that it comes as. They have 30 s to end in order. A bin/deploy"
          + " that runs elsewhere starts its nodes again: end that one first.",
      Verb::ssh),

  /** Ends machines. */
  SHUTDOWN(
      "CONFIG",
      "ends the cluster's machines for good, and no others",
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
    options.flag("private", "by private addresses: from a machine in the same network of Amazon's");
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
