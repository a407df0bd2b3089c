package dev.garrison.runner.client;

import com.google.common.base.Throwables;
import com.google.common.net.HostAndPort;
import dev.garrison.cluster.submit.RunClient;
import dev.garrison.cluster.submit.RunLostException;
import dev.garrison.cluster.submit.SubmissionException;
import dev.garrison.cluster.tls.CredentialStore;
import dev.garrison.cluster.tls.Credentials;
import dev.garrison.cluster.tls.TaskId;
import dev.garrison.core.UserException;
import dev.garrison.runner.cli.ClientCommand;
import dev.garrison.runner.trainers.StopSignal;
import java.io.PrintStream;
import java.net.ConnectException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import javax.net.ssl.SSLException;

/**
 * Sends commands to a parameter server node: submits a run, watches it again, or stops it.
 *
 * @param server the node
 * @param slot the task that the node must prove to be
 * @param credentials the client's credentials; empty for plain text
 * @param folder the folder that they are from; empty for plain text
 */
public record RemoteRun(
    HostAndPort server, TaskId slot, Optional<Credentials> credentials, Optional<Path> folder) {
  private static final int LOST = 1;
  private static final int LEFT = 130;
  private static final Duration PATIENCE = Duration.ofMinutes(2);

  /**
   * Reads the client's credentials from a store, if there is one.
   *
   * @throws UserException if they are missing or invalid
   */
  public static RemoteRun at(HostAndPort server, TaskId slot, Optional<CredentialStore> store) {
    return new RemoteRun(
        server,
        slot,
        store.map(credentials -> credentials.read(TaskId.CLIENT)),
        store.map(CredentialStore::folder));
  }

  /**
   * Sends a command and waits until it is done, in the calling thread.
   *
   * @param stop disconnects from a watched run, which continues
   * @param out receives the run's standard output
   * @param err receives its standard error and messages about the connection
   * @return the run's exit status; 1 if the run was lost; 130 if {@code stop} disconnected, even
   *     before the node answered
   * @throws UserException if the node refuses, or cannot be reached
   */
  public int run(ClientCommand errand, StopSignal stop, PrintStream out, PrintStream err) {
    Screen screen = new Screen(out, err, server.toString());
    try (RunClient client = new RunClient(server, credentials, slot, PATIENCE)) {
      stop.whenAsked(client::close);
      return run(client, errand, screen, err);
    } catch (SubmissionException e) {
      if (stop.isAsked()) {
        err.println(left(errand, screen.run()));
        return LEFT;
      }
      if (e instanceof RunLostException) {
        err.printf(
            "error: --client %s: %s; to go on from its last checkpoint, submit it again with"
                + " --checkpoint-dir and the folder that it named at its start%n",
            server, e.getMessage());
        return LOST;
      }
      throw new UserException("--client " + server + ": " + e.getMessage() + remedy(e), e);
    }
  }

  private String left(ClientCommand errand, String run) {
    if (!run.isEmpty()) {
      return "left run %s, which goes on; --client %s --attach %s comes back to it, --stop-run %s ends it"
          .formatted(run, server, run, run);
    } else if (errand instanceof ClientCommand.Submit) {
      return ("left before %s answered; it may have accepted the run: --client %s --attach shows its"
              + " latest one, --stop-run ends it")
          .formatted(server, server);
    } else if (errand instanceof ClientCommand.Stop) {
      return "left before %s answered; the run may have been asked to stop".formatted(server);
    }
    return "left before %s answered".formatted(server);
  }

  private String remedy(SubmissionException e) {
    if (Throwables.getCausalChain(e).stream().anyMatch(ConnectException.class::isInstance)) {
      return "; is its node up? A cluster that was deployed with --omit has none there";
    }
    boolean tls = Throwables.getCausalChain(e).stream().anyMatch(SSLException.class::isInstance);
    if (!tls || folder.isEmpty()) {
      return "";
    }
    return "; the credentials are those in %s; if another cluster's node is there, name that cluster's folder with --credentials"
        .formatted(folder.get());
  }

  private static int run(RunClient client, ClientCommand errand, Screen screen, PrintStream err)
      throws SubmissionException {
    return switch (errand) {
      case ClientCommand.Submit submit ->
          client.submit(submit.options().toJson().toString(), screen);
      case ClientCommand.Attach attach -> client.attach(attach.run(), screen);
      case ClientCommand.Stop end -> {
        RunClient.Stopped stopped = client.stop(end.run());
        err.println(
            "run " + stopped.run() + (stopped.before() ? " is over already" : " is asked to stop"));
        yield 0;
      }
    };
  }
}
