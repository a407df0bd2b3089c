package dev.garrison.runner.serve;

import com.google.common.collect.ImmutableList;
import dev.garrison.cluster.submit.RunLauncher;
import dev.garrison.cluster.submit.SubmissionException;
import dev.garrison.cluster.tls.Credentials;
import dev.garrison.core.OptionValues;
import dev.garrison.core.UserException;
import dev.garrison.runner.Main;
import dev.garrison.runner.cli.ClientRequest;
import dev.garrison.runner.config.ConfigFile;
import dev.garrison.runner.options.Flags;
import dev.garrison.runner.options.HostFlags;
import dev.garrison.runner.process.ChildJvm;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Starts each run in a separate process: TensorFlow sizes its thread pool once per process, and a
 * run that crashes does not affect others. The run ends when this process does.
 */
public final class RunnerLauncher implements RunLauncher {
  private final String cluster;
  private final Optional<Credentials> credentials;
  private final ImmutableList<Path> plugins;

  /**
   * @param cluster the cluster's specification, JSON
   * @param credentials the parameter server's credentials; empty for a cluster in plain text
   * @param plugins jars and class folders that every run loads
   */
  public RunnerLauncher(String cluster, Optional<Credentials> credentials, List<Path> plugins) {
    this.cluster = cluster;
    this.plugins = ImmutableList.copyOf(plugins);
    this.credentials = credentials;
  }

  @Override
  public Process start(String options) throws IOException, SubmissionException {
    OptionValues all = complete(submitted(options));
    List<String> words = List.of("--" + ConfigFile.OPTION, all.toJson().toString());
    Process process = new ProcessBuilder(ChildJvm.command(List.of(), Main.class, words)).start();
    if (credentials.isPresent()) {
      // Not closed: the runner takes its end as a sign that this process is gone.
      OutputStream input = process.getOutputStream();
      credentials.get().write(input);
      input.flush();
    }
    return process;
  }

  private static OptionValues submitted(String json) throws SubmissionException {
    try {
      OptionValues options = OptionValues.parse(json);
      ClientRequest.checkSubmitted(options);
      return options;
    } catch (UserException e) {
      throw new SubmissionException(e.getMessage(), e);
    }
  }

  private OptionValues complete(OptionValues options) {
    OptionValues all =
        options
            .with(HostFlags.SERVER.name(), cluster)
            .with(HostFlags.NO_WAIT.name(), List.of())
            .with(HostFlags.END_WITH_STDIN.name(), List.of())
            .with(Flags.PLUGINS.name(), plugins.stream().map(Path::toString).toList());
    return credentials.isPresent()
        ? all.with(HostFlags.CREDENTIALS.name(), "-")
        : all.with(HostFlags.INSECURE.name(), List.of());
  }
}
