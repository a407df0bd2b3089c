package dev.garrison.deploy;

import static dev.garrison.deploy.DeployOptions.CLUSTER;
import static dev.garrison.deploy.DeployOptions.ENV;
import static dev.garrison.deploy.DeployOptions.EXPORT;
import static dev.garrison.deploy.DeployOptions.IMAGE;
import static dev.garrison.deploy.DeployOptions.PLUGINS;
import static dev.garrison.deploy.DeployOptions.RUNNER;
import static dev.garrison.deploy.DeployOptions.TO;

import com.google.common.collect.ImmutableList;
import dev.garrison.core.ClusterSpec;
import dev.garrison.core.OptionValues;
import dev.garrison.core.OutputPlace;
import dev.garrison.core.UserException;
import dev.garrison.core.files.Durable;
import dev.garrison.core.files.ScratchFolder;
import dev.garrison.deploy.kubernetes.Manifests;
import dev.garrison.deploy.launchers.CommandWords;
import dev.garrison.deploy.remote.Distribution;
import dev.garrison.runner.cli.Request;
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
import java.util.concurrent.CompletableFuture;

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
  static ExportCommand read(OptionValues arguments, Map<String, String> environment) {
    Optional<Manifests> manifests = Optional.empty();
    if (EXPORT.get(arguments).equals("archive")) {
      Command.refuseOthers(arguments, EXPORT, TO, PLUGINS);
    } else {
      manifests = Optional.of(manifests(arguments, environment));
    }
    Path to = TO.required(arguments, "name the new file or folder");
    if (Files.exists(to, LinkOption.NOFOLLOW_LINKS)) {
      throw TO.refusal(to, "is there already; remove it, or name another");
    }
    OutputPlace.checkFile(TO.name(), to);
    return new ExportCommand(to, manifests, PLUGINS.get(arguments));
  }

  private static Manifests manifests(OptionValues arguments, Map<String, String> environment) {
    Command.refuseOthers(arguments, EXPORT, TO, CLUSTER, RUNNER, IMAGE, ENV);
    ClusterSpec cluster = DeployRequest.roster(arguments, environment).spec();
    String image = IMAGE.required(arguments, "name the image that you built from the Dockerfile");
    String runner = RUNNER.required(arguments, "say what to train");
    OptionValues run;
    try {
      run =
          ReplacedDefence.complete(
              Request.arguments(CommandWords.split(runner).toArray(String[]::new)));
      // The user's own plugins are in the image
      if (!PLUGINS.isGiven(run)) {
        EarlyCheck.ofNames(run);
      }
    } catch (UserException e) {
      throw TypedNames.inRunner(e, runner);
    }
    return Manifests.of(cluster, image, run, Hosts.variables(arguments));
  }

  @Override
  public int run(CompletableFuture<Integer> signal, Path home) throws IOException {
    Path folder = Durable.createFolders(to.toAbsolutePath().getParent());
    try (ScratchFolder aside = ScratchFolder.in(folder, ".new-")) {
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
