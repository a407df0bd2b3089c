package dev.garrison.deploy;

import com.google.common.collect.ImmutableList;
import dev.garrison.core.ClusterSpec;
import dev.garrison.core.OptionValues;
import dev.garrison.core.OutputPlace;
import dev.garrison.core.UserException;
import dev.garrison.core.cli.Arguments;
import dev.garrison.core.files.Durable;
import dev.garrison.deploy.kubernetes.Manifests;
import dev.garrison.deploy.launchers.CommandWords;
import dev.garrison.deploy.remote.Distribution;
import dev.garrison.runner.cli.Request;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.recommendation.task.ReplacedDefence;
import dev.garrison.runner.shortform.TypedNames;
import dev.garrison.runner.training.EarlyCheck;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/**
 * Writes what another engine needs to run Garrison. Nothing is overwritten, and nothing is left
 * half-written.
 *
 * @param to the new file or folder
 * @param manifests for Kubernetes; empty for the distribution as an archive
 * @param plugins the user's, which go into the archive
 */
record ExportCommand(Path to, Optional<Manifests> manifests, ImmutableList<Path> plugins)
    implements Command {
  static ExportCommand read(Arguments arguments, Map<String, String> environment) {
    String what = arguments.text("export").orElseThrow();
    Optional<Manifests> manifests = Optional.empty();
    switch (what) {
      case "archive" -> Command.refuseOthers(arguments, "export", "to", "plugins");
      case "kubernetes" -> manifests = Optional.of(manifests(arguments, environment));
      default -> throw UserException.expected("export", "kubernetes or archive", what);
    }
    Path to = Arguments.path("to", arguments.required("to", "name the new file or folder"));
    if (Files.exists(to, LinkOption.NOFOLLOW_LINKS)) {
      throw UserException.option("to", to, "is there already; remove it, or name another");
    }
    OutputPlace.checkFile("to", to);
    return new ExportCommand(to, manifests, RunConfig.plugins(arguments));
  }

  private static Manifests manifests(Arguments arguments, Map<String, String> environment) {
    Command.refuseOthers(arguments, "export", "to", "cluster", "runner", "image", "env");
    ClusterSpec cluster = DeployRequest.roster(arguments, environment).spec();
    String image = arguments.required("image", "name the image that you built from the Dockerfile");
    String runner = arguments.required("runner", "say what to train");
    OptionValues run;
    try {
      run =
          ReplacedDefence.complete(
              Request.arguments(CommandWords.split(runner).toArray(String[]::new)));
      // The user's own plugins are in the image
      if (!run.has("plugins")) {
        EarlyCheck.ofNames(run);
      }
    } catch (UserException e) {
      throw TypedNames.inRunner(e, runner);
    }
    return Manifests.of(cluster, image, run, Hosts.variables(arguments));
  }

  @Override
  public int run(Signals signals, Path home) throws IOException {
    Path folder = Durable.createFolders(to.toAbsolutePath().getParent());
    try (TemporaryFolder aside = new TemporaryFolder(Files.createTempDirectory(folder, ".new-"))) {
      Path made = aside.path().resolve("export");
      if (manifests.isPresent()) {
        manifests.get().write(made);
      } else {
        try (Distribution distribution =
                Distribution.of(home.resolve("bin"), DeployCommand.classPath(), plugins);
            OutputStream out = Files.newOutputStream(made)) {
          distribution.export(out);
        }
      }
      Durable.sync(made);
      // Unlike an atomic move, this never replaces a file
      Files.move(made, to);
      Durable.syncFolder(folder);
    }
    System.out.println(
        "wrote "
            + to
            + (manifests.isPresent()
                ? "; secrets.yaml there has private keys. Start it with: kubectl apply -k "
                    + to
                    + "\nTo remove a run but keep its checkpoints, also before you extend it: kubectl delete -l garrison/keep!=true -k "
                    + to
                : ""));
    return 0;
  }
}
