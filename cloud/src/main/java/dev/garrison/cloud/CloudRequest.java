package dev.garrison.cloud;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableList;
import dev.garrison.core.OutputPlace;
import dev.garrison.core.UserException;
import dev.garrison.core.UserPath;
import dev.garrison.core.cli.Arguments;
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
        verb.operands().size() > 1
            ? arguments.operand(1, "COMMAND", "say what to run, in quotes, like 'df -h'")
            : "";
    Optional<Addresses> addresses = addresses(arguments);
    Path out = Arguments.path("out", arguments.text("out").orElse(HOSTS));
    if (verb == Verb.GET_HOSTS) {
      OutputPlace.checkFile("out", out);
      new CommandInputs().addWithNamed(UserPath.parse(config)).checkFile("out", out);
    }
    return new CloudRequest(
        verb,
        config,
        command,
        arguments.has("yes"),
        addresses,
        out,
        arguments
            .text("on")
            .map(machines -> ImmutableList.copyOf(Splitter.on(',').split(machines)))
            .orElse(ImmutableList.of()),
        arguments.text("ssh").orElse("ssh"),
        arguments.text("endpoint").map(CloudRequest::url));
  }

  private static Optional<Addresses> addresses(Arguments arguments) {
    if (arguments.has("private") && arguments.has("public")) {
      throw new UserException("--private, --public: leave one of the two out");
    }
    if (arguments.has("private")) {
      return Optional.of(Addresses.PRIVATE);
    }
    return arguments.has("public") ? Optional.of(Addresses.PUBLIC) : Optional.empty();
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
    return UserException.expected("endpoint", "a URL like https://cloud.example.org", text);
  }
}
