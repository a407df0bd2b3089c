package dev.garrison.runner.cli;

import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Sets;
import com.google.common.net.HostAndPort;
import dev.garrison.cluster.tls.CredentialStore;
import dev.garrison.cluster.tls.TaskId;
import dev.garrison.core.NodeAddresses;
import dev.garrison.core.OptionValues;
import dev.garrison.core.UserException;
import dev.garrison.runner.config.RunOptions;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A command for a parameter server node, with the address and credentials to reach it.
 *
 * @param server the node
 * @param slot the task that the node must prove to be
 * @param credentials folder of all clusters' credentials, or of one cluster's; empty to use none
 *     and send plain text
 * @param errand the command
 */
public record ClientRequest(
    HostAndPort server, TaskId slot, Optional<Path> credentials, ClientCommand errand) {
  private static final String CLIENT = "client";
  private static final String ATTACH = "attach";
  private static final String STOP_RUN = "stop-run";

  /** Options that concern only the client. */
  private static final ImmutableSet<String> HERE =
      ImmutableSet.of(
          CLIENT, ATTACH, STOP_RUN, "credentials", "insecure", "stdout-to", "stderr-to");

  /**
   * Options that the node decides: where a run executes, what code it loads, and when its process
   * ends.
   */
  private static final ImmutableSet<String> THERE =
      ImmutableSet.of("server", "address-book", "MPI", "plugins", "no-wait", "end-with-stdin");

  static ClientRequest read(OptionValues options, Map<String, String> environment) {
    if (options.has("server")) {
      throw new UserException("--server, --client: give one of the two, not both");
    }
    for (String option : THERE) {
      if (options.has(option)) {
        throw new UserException(
            "--client, --" + option + ": the node decides that; leave --" + option + " out");
      }
    }
    if (options.has("insecure") && options.has("credentials")) {
      throw new UserException("--insecure, --credentials: give one of the two, not both");
    }
    String text = options.text(CLIENT).orElseThrow();
    return new ClientRequest(
        address(text),
        new TaskId(options.text("ps-job-name").orElse("ps"), 0),
        options.has("insecure")
            ? Optional.empty()
            : Optional.of(
                options
                    .text("credentials")
                    .map(folder -> OptionValues.path("credentials", folder))
                    .orElseGet(() -> CredentialStore.clusters(environment))),
        errand(options));
  }

  /**
   * The store of this client's credentials; empty for plain text.
   *
   * @throws UserException if no known cluster has the node
   */
  public Optional<CredentialStore> store() {
    return credentials.map(
        folder -> CredentialStore.of(folder).orElseGet(() -> lastDeployed(folder)));
  }

  private CredentialStore lastDeployed(Path folder) {
    return CredentialStore.withNode(folder, slot, server).stream()
        .findFirst()
        .orElseThrow(
            () ->
                new UserException(
                    "--client "
                        + server
                        + ": no cluster with its "
                        + slot
                        + " there in "
                        + folder
                        + "; deploy it from here, copy its folder here, or name its folder with"
                        + " --credentials"));
  }

  private static ClientCommand errand(OptionValues options) {
    if (options.has(ATTACH) && options.has(STOP_RUN)) {
      throw new UserException("--attach, --stop-run: give one of the two, not both");
    }
    if (!options.has(ATTACH) && !options.has(STOP_RUN)) {
      return new ClientCommand.Submit(options.without(HERE));
    }
    Set<String> mayStand = Sets.union(HERE, ImmutableSet.of("ps-job-name"));
    for (String option : Sets.difference(options.given(), mayStand)) {
      throw UserException.option(option, "the run was submitted before; leave it out");
    }
    return options.has(ATTACH)
        ? new ClientCommand.Attach(options.text(ATTACH).orElse(""))
        : new ClientCommand.Stop(options.text(STOP_RUN).orElse(""));
  }

  private static HostAndPort address(String text) {
    try {
      return NodeAddresses.parse(text);
    } catch (UserException e) {
      throw e.inOption("client");
    }
  }

  /**
   * Checks the options that a client submitted.
   *
   * @throws UserException if one is not an option of a run, or not allowed for a submitted run
   */
  public static void checkSubmitted(OptionValues options) {
    RunOptions.check(options);
    for (String option : Sets.union(HERE, THERE)) {
      if (options.has(option)) {
        throw UserException.option(option, "not for a submitted run");
      }
    }
  }
}
