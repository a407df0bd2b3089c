package dev.garrison.runner.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.net.HostAndPort;
import dev.garrison.cluster.submit.RunServer;
import dev.garrison.cluster.tls.CredentialStore;
import dev.garrison.cluster.tls.Credentials;
import dev.garrison.cluster.tls.TaskId;
import dev.garrison.core.ClusterSpec;
import dev.garrison.core.OptionValues;
import dev.garrison.core.UserException;
import dev.garrison.runner.cli.ClientCommand;
import dev.garrison.runner.trainers.StopSignal;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(600)
class RemoteRunTest {
  private static final TaskId SERVER = new TaskId("ps", 0);

  @TempDir private Path folder;
  private final Output out = new Output();
  private final ByteArrayOutputStream err = new ByteArrayOutputStream();

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "submit | left before @ answered; it may have accepted the run: --client @ --attach shows"
            + " its latest one, --stop-run ends it",
        "attach | left before @ answered",
        "stop | left before @ answered; the run may have been asked to stop"
      })
  void leavingBeforeTheNodeAnsweredIsNoMistake(String what, String expected) throws Exception {
    ClientCommand errand =
        switch (what) {
          case "submit" -> script("exit 0");
          case "attach" -> new ClientCommand.Attach("");
          default -> new ClientCommand.Stop("");
        };
    try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      StopSignal stop = new StopSignal();
      HostAndPort server = at(silent.getLocalPort());
      CompletableFuture<Integer> status =
          CompletableFuture.supplyAsync(() ->
              run(new RemoteRun(server, SERVER, Optional.empty(), Optional.empty()), errand, stop));
      try (Socket client = silent.accept()) {
        stop.ask();
        assertEquals(130, status.get());
        assertTrue(client.isConnected());
      }
      assertEquals(expected.replace("@", server.toString()), err.toString(UTF_8).strip());
    }
  }

  @Test
  void aRunThatIsOverIsSaidToBe() throws Exception {
    try (RunServer server = server(Optional.empty())) {
      RemoteRun there =
          new RemoteRun(at(server.port()), SERVER, Optional.empty(), Optional.empty());
      assertEquals(3, run(there, script("exit 3"), new StopSignal()));
      err.reset();
      assertEquals(0, run(there, new ClientCommand.Stop(""), new StopSignal()));
      String said = err.toString(UTF_8).strip();
      assertTrue(said.matches("run 1-[0-9a-f]{8} is over already"), said);
    }
  }

  @Test
  void aRunWhoseNodeWasKilledIsSaidToHaveEnded() throws Exception {
    try (RunServer first = server(Optional.empty());
        RunServer second = server(Optional.empty());
        Relay address = new Relay(first.port())) {
      HostAndPort server = at(address.port());
      RemoteRun there = new RemoteRun(server, SERVER, Optional.empty(), Optional.empty());
      ClientCommand errand = script("echo begun; read word");
      CompletableFuture<Integer> status =
          CompletableFuture.supplyAsync(() -> run(there, errand, new StopSignal()));
      out.await("begun");
      // Somebody else's run, which must not be taken for this one
      RemoteRun other =
          new RemoteRun(at(second.port()), SERVER, Optional.empty(), Optional.empty());
      run(other, script("exit 0"), new StopSignal());
      address.replace(second.port());
      assertEquals(1, status.get());
      String said = err.toString(UTF_8);
      assertTrue(said.contains("the run goes on if its node does; trying again"), said);
      assertTrue(
          Pattern.compile(
                  "error: --client "
                      + server
                      + ": run 1-[0-9a-f]{8} ended when its node did; to go on from its last"
                      + " checkpoint, submit it again with --checkpoint-dir")
              .matcher(said)
              .find(),
          said);
    }
  }

  @Test
  @Tag("gate")
  void theWrongClustersCredentialsNameTheirFolder() throws Exception {
    CredentialStore right = store(2);
    try (RunServer server = server(Optional.of(right.issue(SERVER)))) {
      right.issue(TaskId.CLIENT);
      CredentialStore wrong = store(3);
      wrong.issue(TaskId.CLIENT);
      HostAndPort address = at(server.port());
      ClientCommand errand = script("exit 3");
      UserException refused =
          assertThrows(
              UserException.class,
              () ->
                  run(RemoteRun.at(address, SERVER, Optional.of(wrong)), errand, new StopSignal()));
      assertTrue(
          refused
              .getMessage()
              .endsWith(
                  ": wrong certificate: another authority issued it; train with the credentials that"
                      + " the cluster was deployed with, or deploy it again; the credentials are those in "
                      + wrong.folder()
                      + "; if another cluster's node is there, name that cluster's folder with"
                      + " --credentials"),
          refused.getMessage());
      Optional<CredentialStore> named = CredentialStore.of(right.folder());
      assertEquals(3, run(RemoteRun.at(address, SERVER, named), errand, new StopSignal()));
    }
  }

  /** What was printed, to be waited for. */
  private static final class Output extends ByteArrayOutputStream {
    @Override
    public synchronized void write(byte[] bytes, int from, int length) {
      super.write(bytes, from, length);
      notifyAll();
    }

    synchronized void await(String text) throws InterruptedException {
      while (!toString(UTF_8).contains(text)) {
        wait();
      }
    }
  }

  private int run(RemoteRun there, ClientCommand errand, StopSignal stop) {
    return there.run(errand, stop, new PrintStream(out, true), new PrintStream(err, true));
  }

  /** A cluster with one worker, by whose port it is another one. */
  private CredentialStore store(int port) {
    return new CredentialStore(
        folder,
        new ClusterSpec(
            ImmutableMap.of("ps", ImmutableList.of(at(1)), "workers", ImmutableList.of(at(port)))));
  }

  private static ClientCommand script(String text) {
    return new ClientCommand.Submit(OptionValues.none().with("script", text));
  }

  /** Runs are shell scripts. */
  private static RunServer server(Optional<Credentials> credentials) throws IOException {
    return new RunServer(
        new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
        credentials,
        options ->
            new ProcessBuilder("sh", "-c", OptionValues.parse(options).text("script").orElseThrow())
                .start());
  }

  private static HostAndPort at(int port) {
    return HostAndPort.fromParts("127.0.0.1", port);
  }
}
