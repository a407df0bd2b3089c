package dev.garrison.deploy;

import static dev.garrison.deploy.DeployOptions.DOCTOR;
import static dev.garrison.deploy.DeployOptions.EXPORT;
import static dev.garrison.deploy.DeployOptions.GRAPH;
import static dev.garrison.deploy.DeployOptions.IMAGE;
import static dev.garrison.deploy.DeployOptions.MPI;
import static dev.garrison.deploy.DeployOptions.TO;

import com.google.common.io.Closer;
import dev.garrison.core.OptionValues;
import dev.garrison.core.UserException;
import dev.garrison.core.cli.Option;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** What a command line of {@code bin/deploy} asks for. */
interface Command {
  /**
   * Does it.
   *
   * @param signal completes when a signal asks to take the cluster down, with 128 plus its number
   * @param home folder with {@code bin}
   * @return exit status
   */
  int run(CompletableFuture<Integer> signal, Path home) throws IOException, InterruptedException;

  /**
   * Reads a command line.
   *
   * @param environment variables of this process
   * @param resources closed when the command is done
   * @throws UserException with a message that names the option, its value and what is expected
   */
  static Command read(OptionValues arguments, Map<String, String> environment, Closer resources) {
    if (EXPORT.isGiven(arguments)) {
      return ExportCommand.read(arguments, environment);
    }
    Option.refuseAny(arguments, "only together with --export", TO, IMAGE);
    if (DOCTOR.isGiven(arguments)) {
      return DoctorCommand.read(arguments, environment, resources);
    }
    if (GRAPH.isGiven(arguments)) {
      return PeersRequest.read(arguments, environment, resources);
    }
    return MPI.isGiven(arguments)
        ? MpiCommand.read(arguments, environment, resources)
        : DeployRequest.read(arguments, environment, resources);
  }

  /** Refuses all options but one and those that go with it. */
  static void refuseOthers(OptionValues arguments, Option<?> chosen, Option<?>... allowed) {
    Option.refuseOthers(
        arguments.without(Set.of(chosen.name())),
        "has no meaning with " + chosen + "; leave it out",
        allowed);
  }
}
