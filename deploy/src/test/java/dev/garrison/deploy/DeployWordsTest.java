package dev.garrison.deploy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.io.Closer;
import com.google.common.net.HostAndPort;
import dev.garrison.cluster.tls.TaskId;
import dev.garrison.core.UserException;
import dev.garrison.deploy.launchers.CommandLauncher;
import dev.garrison.deploy.launchers.Launcher;
import dev.garrison.deploy.launchers.LocalLauncher;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DeployWordsTest {
  private static final String HERE =
      "{\"ps\":[\"127.0.0.1:7000\"],\"workers\":[\"127.0.0.1:7001\",\"localhost:7002\"]}";

  @TempDir private Path folder;

  @BeforeEach
  void writeFiles() throws IOException {
    Files.writeString(folder.resolve("cluster.json"), HERE);
    Files.writeString(folder.resolve("slots.hosts"), "127.0.0.1:2\n127.0.0.2:1\n");
    Files.writeString(folder.resolve("ports.hosts"), "127.0.0.1:7000\n127.0.0.2:7000\n");
    Files.writeString(folder.resolve("table.csv"), "x,y\n1,a\n");
    Files.createDirectory(folder.resolve("mine"));
    Files.writeString(
        folder.resolve("run.json"),
        """
        {"dataset": "blobs", "aggregator": "multi-krum", "aggregator-args": {"m": 2}, "lr": 0.1,
         "nb-workers": 7, "f": 1, "plugins": "%s"}
        """
            .formatted(folder.resolve("mine")));
  }

  @Test
  void twoFilesStartAllNodesButTheServersWithoutSsh() {
    DeployRequest request = (DeployRequest) read("~/cluster.json ~/run.json --seed 4 --no-restart");
    request.checkRun();
    assertEquals("[workers:0, workers:1]", request.remote().toString());
    assertEquals(Optional.empty(), request.own());
    assertEquals(LocalLauncher.class, request.hosts().launcher().getClass());
    assertFalse(request.restarts());
    assertEquals(List.of(folder.resolve("mine")), request.plugins());
    assertEquals(Optional.of(folder.resolve("mine").toString()), request.runnerOption("plugins"));
    assertEquals(Optional.of("4"), request.runnerOption("seed"));
    assertEquals(Optional.of("m:2"), request.runnerOption("aggregator-args"));
    assertEquals(Optional.of(HERE), request.runnerOption("server"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "~/cluster.json | [workers:0, workers:1] | false",
        "~/cluster.json --transport grpc | [workers:0, workers:1] | false",
        "~/cluster.json --deploy | [ps:0, workers:0, workers:1] | false",
        "~/cluster.json --id workers:1 | [] | false",
        "--no-restart ~/cluster.json --f 1 --nb-workers 3 | [workers:0, workers:1] | true",
        "~/cluster.json --runner=--config=~/run.json | [workers:0, workers:1] | true",
        "~/cluster.json ~/table.csv --label y | [workers:0, workers:1] | true",
        "~/slots.hosts | [workers:0, workers:1] | false",
        "~/ports.hosts | [workers:0] | false",
      })
  void theWordsSayWhichNodesStartAndWhetherTheyTrain(String words, String nodes, boolean trains) {
    DeployRequest request = (DeployRequest) read(words);
    request.checkRun();
    assertEquals(nodes, request.remote().toString());
    assertEquals(trains, request.runner().isPresent());
  }

  @Test
  void theOtherCommandsTakeTheSameWords() {
    assertInstanceOf(DoctorCommand.class, read("--doctor"));
    assertEquals(3, ((DoctorCommand) read("~/cluster.json ~/run.json --doctor")).nodes().size());
    assertInstanceOf(PeersRequest.class, read("~/cluster.json --graph ring --max-step 5"));
  }

  @Test
  void onlyOtherHostsAreReachedOverSsh() {
    Launcher launcher =
        DefaultLauncher.of(
            List.of(HostAndPort.fromString("[::1]:1"), HostAndPort.fromString("beta:1")),
            () -> new CommandLauncher("true"));
    assertEquals("/bin/sh", launcher.byHand(TaskId.CLIENT, "::1"));
    assertEquals("true beta", launcher.byHand(TaskId.CLIENT, "beta"));
  }

  /** The launcher would leave a file, and its hosts are never contacted. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "--aggregator multi-krum,mm:2 | --aggregator: multi-krum: unknown argument \"mm\"",
        "--aggregator bulyan --f 2 | --aggregator: bulyan: needs n >= 4f + 3",
        "--aggregator trimmed-mean --weights examples --f 4 | trimmed-mean: needs n >=",
        "--f 4 | --f: the recommended defence needs 2f + 1 = 9",
        "--f 1 --model mlpp | --model: unknown model \"mlpp\"",
        "--f 1 --model mlp,hiden:3 | unknown argument \"hiden\"",
        "--f 1 --dataset blobs,sise:3 | --dataset: blobs: unknown argument \"sise\"",
        "--f 1 --optimizer momentum,momentum:x | --optimizer: momentum: argument momentum",
        "--f 1 --lr polynomial,powr:2 | --lr: polynomial: unknown argument \"powr\"",
        "--f 1 --nb-real-byz-workers 1 --attack random,sd:1 | --attack: random: unknown argument",
        "--f 1 --nb-local-byz-workers 1 --local-attack empire | --local-attack: empire is not local",
        "--f 1 --server x | --server: the first word names the cluster",
        "--f 1 --sede 1 | unknown option --sede; did you mean --seed?",
        "~/none.json | none.json: cannot be read",
        "~/none.csv --label y | none.csv: no such file",
        "--f 1 --dataset csv,file:~/none.csv,label:y | none.csv: no such file or folder; correct the argument file",
        "--f 1 --dataset csv,file:~/table.csv,label:y,test-file:~/none.csv | correct the argument test-file",
        "--f 1 --dataset npz,file:~/none.npz | none.npz: no such file",
        "--f 1 --dataset shards,file:~/none.json | none.json: no such file",
        "~/run.json ~/run.json | expected an option or nothing after CLUSTER RUN",
        "--graph ring --attack random,sd:1 --nb-real-byz-workers 1 --nb-workers 3 | unknown argument \"sd\"",
      })
  void whatTheOptionsRevealIsRefusedBeforeAHostIsContacted(String run, String expected)
      throws IOException {
    Path contacted = folder.resolve("contacted");
    Path launcher = Files.writeString(folder.resolve("launch"), "#!/bin/sh\ntouch " + contacted);
    assertTrue(launcher.toFile().setExecutable(true));
    String size = run.contains("--nb-workers") ? "" : " --nb-workers 7";
    String[] words = words("~/cluster.json " + run + size + " --launcher " + launcher);
    UserException refusal =
        assertThrows(
            UserException.class,
            () ->
                Command.read(DeployWords.parse(words), Map.of(), Closer.create()).run(null, null));
    String message = DeployWords.asTyped(refusal, words).getMessage();
    assertTrue(message.contains(expected) && !message.contains("--runner"), message);
    assertFalse(Files.exists(contacted));
  }

  @ParameterizedTest
  @ValueSource(strings = {"mistyped.json", "none.json"})
  void aMistakeInTheRunsFileBeginsWithItsName(String name) throws IOException {
    Files.writeString(folder.resolve("mistyped.json"), "{\"nb-wokers\": 7}");
    String[] words = words("~/cluster.json ~/" + name);
    UserException refusal = assertThrows(UserException.class, () -> DeployWords.parse(words));
    String message = DeployWords.asTyped(refusal, words).getMessage();
    assertTrue(message.startsWith(folder.resolve(name) + ": "), message);
  }

  @Test
  void swappedFilesAreRefusedAtTheFirst() {
    String message =
        assertThrows(UserException.class, () -> read("~/run.json ~/cluster.json")).getMessage();
    assertTrue(message.contains("run.json: dataset: expected [\"host:port\""), message);
  }

  private Command read(String words) {
    return Command.read(DeployWords.parse(words(words)), Map.of(), Closer.create());
  }

  private String[] words(String line) {
    return line.replace("~", folder.toString()).split(" ", -1);
  }
}
