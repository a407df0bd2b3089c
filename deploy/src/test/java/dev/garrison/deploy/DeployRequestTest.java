package dev.garrison.deploy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.io.Closer;
import dev.garrison.cluster.tls.TaskId;
import dev.garrison.deploy.launchers.CommandWords;
import dev.garrison.deploy.launchers.LocalLauncher;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class DeployRequestTest {
  private static final String CLUSTER =
      "{\"ps\":[\"127.0.0.1:1\"],\"workers\":[\"127.0.0.1:2\",\"127.0.0.1:3\"]}";
  private static final String OTHER = "{\"ps\":[\"127.0.0.1:1\"],\"workers\":[\"127.0.0.1:2\"]}";
  private static final String RUN = "--aggregator average --nb-workers 2 ";
  private static final TaskId FIRST = new TaskId("workers", 0);
  private static final TaskId SECOND = new TaskId("workers", 1);

  @Test
  void withoutTheParameterServerAllOthersAreStarted() {
    DeployRequest request = read("--deploy", "--id", "ps:0", "--omit");
    assertEquals(Set.of(FIRST, SECOND), request.remote());
    assertEquals(Optional.empty(), request.own());
    assertEquals(new TaskId("ps", 0), request.roster().server());
    assertEquals(LocalLauncher.class, request.hosts().launcher().getClass());
    assertTrue(request.restarts());
    assertFalse(request.ownNice());
    assertEquals(Optional.empty(), request.runner());
  }

  @Test
  void everyNodeIsStartedWhereNoneIsLeftOut() {
    DeployRequest request = read("--deploy");
    assertEquals(Set.of(new TaskId("ps", 0), FIRST, SECOND), request.remote());
    assertTrue(request.serves(new TaskId("ps", 0)));
    assertFalse(read("--deploy", "--id", "ps:0", "--omit").serves(new TaskId("ps", 0)));
    assertTrue(read("--id", "ps:0").serves(new TaskId("ps", 0)));
  }

  @Test
  void withoutDeployOnlyThisProcessServes() {
    DeployRequest request = read("--id", "workers:1");
    assertEquals(Set.of(), request.remote());
    assertEquals(Optional.of(SECOND), request.own());
  }

  @Test
  void niceAloneIsThisProcessAndWithJobsTheirNodes() {
    DeployRequest alone = read("--id", "workers:1", "--nice");
    assertTrue(alone.ownNice());
    assertEquals(Set.of(), alone.nice());
    DeployRequest jobs = read("--deploy", "--id", "ps:0", "--omit", "--nice", "workers", "ps");
    assertFalse(jobs.ownNice());
    assertEquals(Set.of("workers", "ps"), jobs.nice());
    assertTrue(read("--id", "workers:1", "--nice", "workers").ownNice());
    assertFalse(read("--id", "workers:1", "--nice", "ps").ownNice());
  }

  @Test
  void theRunnerIsToldWhatTheClusterImplies() {
    assertEquals(List.of("--server", CLUSTER, "--no-wait"), added("--checkpoint-dir 'a b'"));
    assertEquals(
        List.of("--insecure", "--udp", "2"),
        added("--server '" + OTHER + "' --no-wait", "--insecure", "--UDP", "2"));
    assertEquals(
        List.of("--server", CLUSTER, "--ps-job-name", "ps", "--plugins", "a", "b", "--no-wait"),
        added("--trace", "--ps-job-name", "ps", "--plugins", "a", "b"));
    assertEquals(List.of("--server", CLUSTER, "--no-wait"), added("--plugins c", "--plugins", "a"));
  }

  @Test
  void optionsOfTheRunnerAreKnownInEveryForm() {
    assertEquals(List.of(), added("--server='" + OTHER + "' --no-w"));
    assertEquals(
        List.of("--no-wait"),
        added("--serv '" + OTHER + "' --plug=c --insec", "--plugins", "a", "--insecure"));
  }

  @Test
  void aClusterOfOneProcessIsItsRunner() {
    DeployRequest request =
        DeployRequest.read(
            DeployOptions.SYNTAX.parse(
                "--cluster",
                "{\"local\":[\"127.0.0.1:1\"]}",
                "--ps-job-name",
                "local",
                "--deploy",
                "--id",
                "local:0",
                "--omit",
                "--runner",
                RUN + "--wk-job-name local"),
            Map.of(),
            Closer.create());
    assertEquals(Set.of(), request.remote());
    assertTrue(request.runner().isPresent());
  }

  @Test
  void variablesMayHaveAnyValue() {
    assertEquals(
        Map.of("A_1", "x=y z", "B", ""),
        read("--deploy", "--id", "ps:0", "--omit", "--env", "A_1=x=y z", "B=")
            .hosts()
            .environment());
  }

  /** What is added to the runner's words. */
  private static List<String> added(String words, String... more) {
    List<String> all =
        new ArrayList<>(List.of("--deploy", "--id", "ps:0", "--omit", "--runner", RUN + words));
    all.addAll(List.of(more));
    List<String> runner = read(all.toArray(String[]::new)).runner().orElseThrow();
    List<String> given = CommandWords.split(RUN + words);
    assertEquals(given, runner.subList(0, given.size()));
    return runner.subList(given.size(), runner.size());
  }

  private static DeployRequest read(String... words) {
    List<String> all = new ArrayList<>(List.of("--cluster", CLUSTER));
    all.addAll(List.of(words));
    return DeployRequest.read(
        DeployOptions.SYNTAX.parse(all.toArray(String[]::new)), Map.of(), Closer.create());
  }
}
