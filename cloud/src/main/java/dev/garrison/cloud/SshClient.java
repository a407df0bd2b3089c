package dev.garrison.cloud;

import com.google.common.collect.ImmutableList;
import dev.garrison.core.UserException;
import dev.garrison.runner.process.SshOptions;
import java.nio.file.Files;

/**
 * The system's SSH client, and how it comes to the machines. Immutable.
 *
 * @param program its name or path
 * @param config with user and key
 * @param addresses by which the machines are reached
 */
record SshClient(String program, CloudConfig config, Addresses addresses) {
  private static final ImmutableList<String> OPTIONS =
      ImmutableList.of(
          // Nobody can know the key of a new machine; one that changes later is still refused
          "-o",
          "StrictHostKeyChecking=accept-new",
          // Else it would say of every new machine that it remembers the key
          "-o",
          "LogLevel=ERROR");

  /** Refuses a private key that is not there. */
  SshClient {
    if (config.keyFile().isPresent() && !Files.isReadable(config.keyFile().get())) {
      throw new UserException(
          "%s: path_to_keyfile: %s cannot be read"
              .formatted(config.file(), config.keyFile().get()));
    }
  }

  /** The words that run a command on a machine. */
  ImmutableList<String> words(Machine machine, String command) {
    ImmutableList.Builder<String> words = ImmutableList.builder();
    words.add(program).addAll(SshOptions.UNATTENDED).addAll(OPTIONS);
    // These options need version 7.6 anyway
    words.addAll(SshOptions.againstLoginSettings("OpenSSH_7.6"));
    // Amazon gives the address of a machine that ended to another one, with another key
    words.add("-o", "HostKeyAlias=" + machine.id());
    config
        .keyFile()
        .ifPresent(file -> words.add("-o", "IdentitiesOnly=yes", "-i", file.toString()));
    return words.add("-l", config.user(), addresses.of(machine), command).build();
  }
}
