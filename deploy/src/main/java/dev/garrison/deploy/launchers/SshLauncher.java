package dev.garrison.deploy.launchers;

import com.google.common.base.Suppliers;
import com.google.common.collect.ImmutableList;
import dev.garrison.core.Arg;
import dev.garrison.core.Plugin;
import dev.garrison.runner.process.SshOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;

/**
 * Opens shells over SSH. A program that is called {@code ssh} is taken for OpenSSH's client and
 * gets options that suit a deployment.
 */
@Plugin(name = "ssh", summary = "over SSH, with the system's client")
public final class SshLauncher extends ProgramLauncher {
  private final Supplier<ImmutableList<String>> openSshOptions;

  /**
   * @throws dev.garrison.core.UserException if there is no such program
   */
  public SshLauncher(
      @Arg(name = "command", value = "ssh", help = "the client and options for it")
          String command) {
    super(command, "install OpenSSH's client, or say where it is");
    String program = CommandWords.split(command).get(0);
    this.openSshOptions = Suppliers.memoize(() -> optionsFor(program));
  }

  @Override
  ImmutableList<String> options(Path program) {
    // The user's come first, and OpenSSH uses the first value of each option
    return program.endsWith("ssh") ? openSshOptions.get() : ImmutableList.of();
  }

  private static ImmutableList<String> optionsFor(String program) {
    return ImmutableList.<String>builder()
        .addAll(SshOptions.UNATTENDED)
        .addAll(SshOptions.againstLoginSettings(version(program)))
        .build();
  }

  private static String version(String program) {
    try {
      return Programs.ask(List.of(program, "-V"));
    } catch (IOException e) {
      // A wrapper need not know -V, and a broken client fails again when it opens a shell
      return "";
    }
  }
}
