package dev.garrison.cloud;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableList;
import dev.garrison.core.OutputPlace;
import dev.garrison.core.UserException;
import dev.garrison.core.UserPath;
import dev.garrison.core.cli.Arguments;
import dev.garrison.core.cli.Option;
import dev.garrison.core.cli.OptionSet;
import dev.garrison.core.cli.Parsers;
import dev.garrison.runner.config.CommandInputs;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.Optional;

/**
 * What one command line asks for.
 *
 * @param verb what to do
 * @param config the file that describes the machines, as the user wrote it
 * @param command what to run on them; empty for verbs that take none
 * @param consent whether the user permits at once what else would be asked
 * @param addresses which ones; empty for those that suit the verb
 * @param out where addresses are written
 * @param on the machines to run something on; empty for all
 * @param ssh the SSH client
 * @param endpoint of another cloud than Amazon's
 */
record CloudRequest(
    Verb verb,
    String config,
    String command,
    boolean consent,
    Optional<Addresses> addresses,
    Path out,
    ImmutableList<String> on,
    String ssh,
    Optional<URI> endpoint) {
  private static final String HOSTS = "hosts_address";

  static final Option<Boolean> YES = new OptionSet().flag("yes", "do not ask");
  static final Option<URI> ENDPOINT =
      new OptionSet()
          .parsed("endpoint", "URL", CloudRequest::url, "another cloud that speaks EC2's protocol");

  static final OptionSet OF_HOSTS_FILE = new OptionSet();
  private static final Option<Boolean> PRIVATE =
      OF_HOSTS_FILE.flag("private", "private addresses, for use within the cluster; the default");
  private static final Option<Boolean> PUBLIC = OF_HOSTS_FILE.flag("public", "public addresses");
  private static final Option<Path> OUT =
      OF_HOSTS_FILE.one("out", "FILE", Parsers::path, "another file than " + HOSTS);

  static final OptionSet OF_SSH = new OptionSet();
  private static final Option<ImmutableList<String>> ON =
      OF_SSH.parsed(
          "on",
          "MACHINES",
          machines -> ImmutableList.copyOf(Splitter.on(',').split(machines)),
          "only on these: ids, addresses, master, worker, with commas");
  private static final Option<String> SSH =
      OF_SSH
          .with(PRIVATE.describedAs("use private addresses, from a machine in the same VPC"))
          .one("ssh", "PROGRAM", "the SSH client")
          .orElse("ssh");

  /**
   * Reads the words behind a verb.
   *
   * @throws UserException naming the option and what was expected
   */
  static CloudRequest read(Verb verb, Arguments arguments) {
    String config =
        arguments.operand(
            0, "CONFIG", "name the JSON file that describes the machines; see docs/schedulers.md");
    String command =
        verb == Verb.RUN_COMMAND
            ? arguments.operand(1, "COMMAND", "say what to run, in quotes, like 'df -h'")
            : "";
    Optional<Addresses> addresses = addresses(arguments);
    Path out = OUT.find(arguments).orElse(Path.of(HOSTS));
    if (verb == Verb.GET_HOSTS) {
      OutputPlace.checkFile(OUT.name(), out);
      new CommandInputs().addWithNamed(UserPath.parse(config)).checkFile(OUT.name(), out);
    }
    return new CloudRequest(
        verb,
        config,
        command,
        YES.isGiven(arguments),
        addresses,
        out,
        ON.find(arguments).orElse(ImmutableList.of()),
        SSH.get(arguments),
        ENDPOINT.find(arguments));
  }

  private static Optional<Addresses> addresses(Arguments arguments) {
    if (PRIVATE.isGiven(arguments) && PUBLIC.isGiven(arguments)) {
      throw new UserException("--private, --public: leave one of the two out");
    }
    if (PRIVATE.isGiven(arguments)) {
      return Optional.of(Addresses.PRIVATE);
    }
    return PUBLIC.isGiven(arguments) ? Optional.of(Addresses.PUBLIC) : Optional.empty();
  }

  private static URI url(String text) {
    try {
      URI url = new URI(text);
      if (url.getHost() != null && String.valueOf(url.getScheme()).matches("https?")) {
        return url;
      }
    } catch (URISyntaxException e) {
      throw noUrl(text).because(e);
    }
    throw noUrl(text);
  }

  private static UserException noUrl(String text) {
    return ENDPOINT.expected("a URL like https://cloud.example.org", text);
  }
}
