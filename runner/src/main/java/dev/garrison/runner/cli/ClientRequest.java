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
import dev.garrison.runner.options.Flags;
import dev.garrison.runner.options.HostFlags;
import dev.garrison.runner.options.Scope;
import java.nio.file.Path;
import java.util.List;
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

  /** Options that concern only the client. */
  private static final ImmutableSet<String> HERE =
      Flags.names(option ->
          option.scope() == Scope.COMMAND
              || List.of(HostFlags.CREDENTIALS, HostFlags.INSECURE).contains(option));

  /**
   * Options that the node decides: where a run executes, what code it loads, and when its process
   * ends.
   */
  private static final ImmutableSet<String> THERE =
      Flags.names(option ->
          (option.scope() == Scope.LAUNCH && !HERE.contains(option.name()))
              || List.of(HostFlags.SERVER, Flags.PLUGINS).contains(option));

  static ClientRequest read(OptionValues options, Map<String, String> environment) {
    if (HostFlags.SERVER.isGiven(options)) {
      throw new UserException("--server, --client: give one of the two, not both");
    }
    for (String option : THERE) {
      if (options.has(option)) {
        throw new UserException(
            "--client, --" + option + ": the node decides that; leave --" + option + " out");
      }
    }

    return new ClientRequest(
        HostFlags.CLIENT.blamedFor(() -> NodeAddresses.parse(HostFlags.CLIENT.get(options))),
        new TaskId(HostFlags.PS_JOB_NAME.get(options), 0),
        HostFlags.credentials(options, environment),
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
        .orElseThrow(() ->
            new UserException(
                "--client %s: no cluster with its %s there in %s; deploy it from here, copy its folder here, or name its folder with --credentials"
                    .formatted(server, slot, folder)));
  }

  private static ClientCommand errand(OptionValues options) {
    HostFlags.ATTACH.checkCompany(options);
    if (!HostFlags.ATTACH.isGiven(options) && !HostFlags.STOP_RUN.isGiven(options)) {
      return new ClientCommand.Submit(options.without(HERE));
    }
    Set<String> mayStand = Sets.union(HERE, ImmutableSet.of(HostFlags.PS_JOB_NAME.name()));
    for (String option : Sets.difference(options.given(), mayStand)) {
      throw UserException.option(option, "the run was submitted before; leave it out");
    }
    return HostFlags.ATTACH.isGiven(options)
        ? new ClientCommand.Attach(options.text(HostFlags.ATTACH.name()).orElse(""))
        : new ClientCommand.Stop(options.text(HostFlags.STOP_RUN.name()).orElse(""));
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
