package dev.garrison.deploy.remote;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableSet;
import dev.garrison.cluster.dial.AddressBook;
import dev.garrison.cluster.tls.TaskId;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** How nodes are reached, started, heard and ended. */
class DeploymentTest extends ScriptedHosts {
  @ParameterizedTest
  @ValueSource(strings = {"credentials AAAA", "credentials", "up elsewhere:22", "up 70000"})
  void aNodeThatSaysNoKeyOrNoPortFails(String words) throws Exception {
    book = Optional.of(new AddressBook(folder));
    script("bin/launch", "#!/bin/sh\necho @garrison " + words + "\ncat >/dev/null\n");
    assertEquals(ImmutableSet.of(), start(node(FIRST, "a")));
    assertTrue(
        lines.all().toString().contains("said what is no key or port"), lines.all().toString());
  }

  @Test
  void nodesComeUpAndEndWithTheDeployment() throws Exception {
    assertEquals(ImmutableSet.of(FIRST, SECOND), start(node(FIRST, "a"), node(SECOND, "b")));
    List<String> told = Files.readAllLines(folder.resolve("told-workers:0"));
    assertEquals(FIRST, key.accept(told.get(0)).slot());
    assertEquals(
        List.of("deploy", "some.Main", "--slot", "workers:0", "it's a word"),
        told.subList(1, told.size()));
    deployment.get().close();
    assertTrue(Files.exists(folder.resolve("ended-workers:0")), lines.all().toString());
    assertTrue(Files.exists(folder.resolve("ended-workers:1")), lines.all().toString());
    assertNoProcessIsLeft();
    assertNothingElseIsInstalled();
  }

  @Test
  void theNodesOfAHostGetConsecutiveCards() throws Exception {
    TaskId third = new TaskId("workers", 2);
    start(node(FIRST, "a"), node(SECOND, "b"), node(third, "a"));
    assertEquals(List.of("0"), Files.readAllLines(folder.resolve("card-" + FIRST)));
    assertEquals(List.of("1"), Files.readAllLines(folder.resolve("card-" + third)));
  }

  @Test
  void aNodeThatDiesIsStartedAgainAndSaidSoOnce() throws Exception {
    assertEquals(1, start(node(FIRST, "a")).size());
    kill(FIRST);
    assertEquals("workers:0 on a:7000: ended: signal 9; starting it again", lines.await("ended"));
    assertEquals("workers:0 on a:7000: up", lines.await("up"));
    assertFalse(deployment.get().gone().isDone());
  }

  @ParameterizedTest
  @ValueSource(strings = {"INT", "HUP", "QUIT"})
  void whatATerminalSendsDoesNotEndANode(String signal) throws Exception {
    start(false, node(FIRST, "a"));
    String pid = Files.readString(folder.resolve("pid-" + FIRST)).strip();
    assertEquals(
        0, new ProcessBuilder("sh", "-c", "kill -" + signal + " " + pid).start().waitFor());
    deployment.get().close();
    assertTrue(Files.exists(folder.resolve("ended-" + FIRST)), lines.all().toString());
    assertEquals(0, count("ended: "));
  }

  @Test
  void aNodeThatMayNotBeStartedAgainStaysDown() throws Exception {
    start(false, node(FIRST, "a"), node(SECOND, "a"));
    kill(FIRST);
    assertEquals("workers:0 on a:7000: ended: signal 9", lines.await("ended"));
    kill(SECOND);
    deployment.get().gone().get(SECONDS, TimeUnit.SECONDS);
  }

  @Test
  void whatALoginScriptSaysDoesNotMatter() throws Exception {
    ssh =
        script(
            "ssh",
            "#!/bin/sh\necho Welcome; echo '@garrisons'; echo motd >&2\n"
                // More blank lines than a pipe holds: the script goes on once "motd" is read
                + "printf '%0200000d' 0 | tr 0 '\\n' >&2\n"
                + "while [ $# -gt 2 ]; do shift; done\nexec sh -c \"$2\"\n");
    assertEquals(1, start(node(FIRST, "a")).size());
    assertEquals(0, count("motd"));
  }

  @Test
  void whatANodeSaysIsPassedOnButForNoise() throws Exception {
    // The deployer hears of the start only after it has read the node's first lines
    ssh =
        script(
            "ssh",
            """
            #!/bin/sh
            while [ $# -gt 2 ]; do shift; done
            mkfifo '%1$s/read'
            sh -c "$2" | while read -r line; do
              [ "$line" != '@garrison run' ] || cat '%1$s/read'
              printf '%%s\\n' "$line"
            done
            """
                .formatted(folder));
    script(
        "bin/launch",
        NODE.replace(
            "echo @garrison credentials",
            "echo 'WARNING: Using incubator modules: x' >&2;"
                + " echo 'E0000 00:00:1.2 7 cuda_dnn.cc:8310] Unable to register cuDNN factory: Attempting to register factory for plugin cuDNN when one has already been registered' >&2;"
                + " echo 'warn: y' >&2;"
                // More blank lines than a pipe holds
                + " printf '%0200000d' 0 | tr 0 '\\n' >&2; : >'"
                + folder
                + "/read'; echo @garrison credentials"));
    start(node(FIRST, "a"));
    assertEquals("workers:0| warn: y", lines.await("|"));
    assertEquals(0, count("incubator"));
    assertEquals(0, count(ErrorLines.START));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "ssh: Could not resolve hostname a: Name or service not known"
            + " | no such host (@); correct --cluster, or name the host in ~/.ssh/config; try by hand:",
        "me@a: Permission denied (publickey)."
            + " | permission denied (@); this must work without a password:",
        "Host key verification failed."
            + " | the host's key is not known (@); look at it and accept it once with",
        "ssh: connect to host a port 22: Connection refused"
            + " | no SSH server answers (@); try by hand:",
        "ssh: connect to host a port 22: No route to host"
            + " | no route to the host (@); try by hand:",
        "ssh: connect to host a port 22: Connection timed out"
            + " | no answer from the host (@); try by hand:",
      })
  void aHostThatCannotBeReachedSaysWhy(String said, String expected) throws Exception {
    ssh = script("ssh", "#!/bin/sh\necho '" + said + "' >&2\nexit 255\n");
    assertFailed(expected.replace("@", said) + " " + ssh + " a");
  }

  @Test
  void aCrowdedSshServerIsTriedAgain() throws Exception {
    patience = Duration.ofMinutes(1);
    String said = "kex_exchange_identification: read: Connection reset by peer";
    turnAwayOnce(said);
    assertEquals(ImmutableSet.of(FIRST, SECOND), start(node(FIRST, "a"), node(SECOND, "b")));
    assertEquals(
        1,
        count(": the SSH server turned the connection away (" + said + "); trying again in 1 s"));
  }

  @Test
  void aHostThatStaysAwayIsGivenUpInTheEnd() throws Exception {
    // Pauses of 1 s and 2 s fit unless the machine is slow, and one of 4 s more never does
    patience = Duration.ofMillis(6900);
    ssh = script("ssh", "#!/bin/sh\necho 'connect to host a: Connection refused' >&2\nexit 255\n");
    long start = System.nanoTime();
    assertFailed(
        "no SSH server answers (connect to host a: Connection refused); try by hand: "
            + ssh
            + " a");
    long retries = count("trying again");
    assertTrue(retries <= 2, retries + " retries");
    Duration afterNextPause =
        Duration.ofNanos(System.nanoTime() - start).plusSeconds(1L << retries);
    assertTrue(afterNextPause.compareTo(patience) > 0, "gave up after " + retries + " retries");
  }

  @Test
  void whatDoesNotPassIsNotTriedAgain() throws Exception {
    patience = Duration.ofMinutes(1);
    turnAwayOnce("me@a: Permission denied (publickey).");
    assertFailed(
        "permission denied (me@a: Permission denied (publickey).); this must work without a"
            + " password: "
            + ssh
            + " a");
    assertEquals(0, count("trying again"));
  }

  /** The first connection fails, all others are good. */
  private void turnAwayOnce(String said) throws IOException {
    String good = Files.readString(ssh).replace("#!/bin/sh\n", "");
    String first = "mkdir '" + folder + "/seen' 2>/dev/null && echo '" + said + "' >&2 && exit 255";
    // Asking for the client's version opens no connection
    String version = "[ \"$1\" != -V ] || exit 0";
    ssh = script("ssh", String.join("\n", "#!/bin/sh", version, first, good));
  }

  @Test
  void aJvmThatDoesNotStartSaysWhy() throws Exception {
    // On standard output, as HotSpot does, but for what says nothing
    script(
        "bin/launch",
        "#!/bin/sh\necho 'Error occurred during initialization of VM'\necho 'Too small maximum heap'\n"
            + "exit 1\n");
    assertFailed("exit status 1: Too small maximum heap");
    assertEquals(1, count("workers:0| Error occurred during initialization of VM"));
    script(
        "bin/launch",
        "#!/bin/sh\necho \"Unrecognized VM option 'X'\"\n"
            + "echo 'Error: Could not create the Java Virtual Machine.' >&2\nexit 1\n");
    assertFailed("exit status 1: Unrecognized VM option 'X'");
  }

  @Test
  void aChangedHostKeySaysSo() throws Exception {
    String warning = "@ WARNING: REMOTE HOST IDENTIFICATION HAS CHANGED! @";
    ssh =
        script(
            "ssh",
            "#!/bin/sh\necho '"
                + warning
                + "' >&2; echo 'Host key verification failed.' >&2\n"
                + "exit 255\n");
    assertFailed(
        "the host's key is not the known one ("
            + warning
            + "); somebody may be in between; if the host was installed anew, ssh-keygen -R and "
            + ssh
            + " a");
  }

  @Test
  void aNodeThatCannotStartSaysWhy() throws Exception {
    script("bin/launch", "#!/bin/sh\necho '@garrison failed port 7000 is taken on this host'\n");
    assertFailed("port 7000 is taken on this host");
    script("bin/launch", "#!/bin/sh\necho 'error: no memory' >&2\nexit 4\n");
    assertFailed("exit status 4: error: no memory");
  }

  @ParameterizedTest
  @ValueSource(strings = {"up 7000", "run", "send", "credentials"})
  void aHostThatAsksTwiceIsCutOff(String word) throws Exception {
    script(
        "bin/launch",
        "#!/bin/sh\necho @garrison credentials $GARRISON_KEY; echo '@garrison "
            + word
            + "'\n"
            + (word.startsWith("up") ? "echo @garrison credentials $GARRISON_KEY\n" : "")
            + "cat >/dev/null\n");
    Deployment hostile =
        deployment(Bootstrap.thisPlatform(), distribution().id(), false, node(FIRST, "a"));
    boolean up = !hostile.start().get(SECONDS, TimeUnit.SECONDS).isEmpty();
    // A node that is up has nothing to say any more, and nobody listens
    assertEquals(word.startsWith("up"), up);
    assertEquals(up ? 0 : 1, count("failed: said something out of turn"));
  }

  @Test
  void whatAHostSaysCannotActOnTheTerminal() throws Exception {
    script("bin/launch", "#!/bin/sh\nprintf '@garrison failed \\033[2Jred\\r\\a%05000d\\n' 0\n");
    Deployment hostile =
        deployment(Bootstrap.thisPlatform(), distribution().id(), true, node(FIRST, "a"));
    hostile.start().get(SECONDS, TimeUnit.SECONDS);
    String line = lines.await("failed");
    assertTrue(line.startsWith("workers:0 on a:7000: failed: ?[2Jred??000"), line);
    assertTrue(line.length() < 400, line);
  }

  @Test
  void theOthersGoOnWhenOneFails() throws Exception {
    script(
        "bin/launch",
        NODE.replace(
            "echo @garrison credentials $GARRISON_KEY",
            "[ $4 = workers:0 ] || { echo '@garrison failed x'; exit 1; }\n"
                + "echo @garrison credentials $GARRISON_KEY"));
    assertEquals(ImmutableSet.of(FIRST), start(node(FIRST, "a"), node(SECOND, "a")));
    assertEquals(1, count("workers:1 on a:7000: failed: x"));
  }

  @Test
  void closingDoesNotWaitForAHostThatDoesNotAnswer() throws Exception {
    ssh = script("ssh", "#!/bin/sh\necho $$ >'" + folder + "/pid-ssh'\ncat >/dev/null\n");
    Deployment started =
        deployment(Bootstrap.thisPlatform(), distribution().id(), true, node(FIRST, "a"));
    var up = started.start();
    lines.await("connecting");
    assertThrows(TimeoutException.class, () -> up.get(1, TimeUnit.SECONDS));
    started.close();
    assertEquals(ImmutableSet.of(), up.get(SECONDS, TimeUnit.SECONDS));
    assertNoProcessIsLeft();
  }
}
