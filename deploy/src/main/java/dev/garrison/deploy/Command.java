package dev.garrison.deploy;

import com.google.common.io.Closer;
import dev.garrison.core.UserException;
import dev.garrison.core.cli.Arguments;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** What a command line of {@code bin/deploy} asks for. */
interface Command {
  /**
   * Does it.
   *
   * @param home folder with {@code bin}
   * @return exit status
   */
  int run(Signals signals, Path home) throws IOException, InterruptedException;

  /**
   * Reads a command line.
   *
   * @param environment variables of this process
   * @param resources closed when the command is done
   * @throws UserException with a message that names the option, its value and what is expected
   */
  static Command read(Arguments arguments, Map<String, String> environment, Closer resources) {
    if (arguments.has("export")) {
      return ExportCommand.read(arguments, environment);
    }
    for (String option : List.of("to", "image")) {
      if (arguments.has(option)) {
        throw UserException.option(option, "only together with --export");
      }
    }
    if (arguments.has("doctor")) {
      return DoctorCommand.read(arguments, environment, resources);
    }
    if (arguments.has("graph")) {
      return PeersRequest.read(arguments, environment, resources);
    }
    return arguments.has("MPI")
        ? MpiCommand.read(arguments, environment, resources)
        : DeployRequest.read(arguments, environment, resources);
  }

  /** Refuses all options but one and those that go with it. */
  static void refuseOthers(Arguments arguments, String chosen, String... allowed) {
    for (String option : arguments.given()) {
      if (!option.equals(chosen) && !List.of(allowed).contains(option)) {
        throw UserException.option(option, "has no meaning with --" + chosen + "; leave it out");
      }
    }
  }
}
