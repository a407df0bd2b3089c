package dev.garrison.deploy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.garrison.deploy.launchers.CommandWords;
import dev.garrison.testing.Engines;
import dev.garrison.testing.RunningProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;

/**
 * Tests across the hosts of {@code .ci/test-hosts}, which have their own addresses, disks and SSH
 * servers, and no route out. Long, since each host starts its own JVMs.
 */
@Tag("long")
public abstract class HostsSuite extends EngineSuite {
  private static final String TOOL = "\"$GARRISON_HOME\"/.ci/test-hosts ";

  /** Deploys the nodes of {@link #boot}, when run on the server's host. */
  protected static final String DEPLOY =
      "garrison deploy --cluster @cluster.json --deploy --id ps:0 --omit ";

  /**
   * Boots the hosts. The server's home gets a {@code cluster.json} with itself at port 7000, and
   * the nodes at 7001.
   */
  protected final void boot(String server, String... nodes) throws Exception {
    assumeTrue(System.getProperty("user.name").equals("root"), "only root can make hosts");
    Engines.assume("ip", "ssh", "sshd", "nsenter", "setpriv");
    try (RunningProgram trial = start("unshare --net --mount --pid --fork true")) {
      assumeTrue(trial.status() == 0, trial::text);
    }
    run("mkdir -p garrison/lib");
    run("cp -r \"$GARRISON_HOME\"/{bin,runner/target/garrison/lib} garrison");
    run("cp -r \"$GARRISON_HOME\"/deploy/target/lib garrison/lib/deploy");
    run("chmod -R a+rX garrison");
    // The hosts' variables cannot hold spaces
    Files.writeString(
        folder.resolve("garrison/java-options"), "-Xshare:auto -XX:TieredStopAtLevel=1\n");
    variables.put("PATH", Engines.installed("nftables/bin") + ":" + System.getenv("PATH"));
    variables.put("TEST_HOSTS", folder + "/hosts");
    variables.put(
        "TEST_HOSTS_SHARE",
        folder + "/garrison:garrison " + System.getProperty("java.home") + ":jdk");
    variables.put(
        "TEST_HOSTS_ENV",
        "JAVA_HOME=/srv/jdk GARRISON_JAVA_OPTS=@/srv/garrison/java-options GARRISON_TEST="
            + folder);
    hosts("up " + server + " " + String.join(" ", nodes));
    Files.writeString(
        home(server).resolve("cluster.json"),
        "{\"ps\": [\"%s:7000\"], \"workers\": [%s]}"
            .formatted(
                server,
                Arrays.stream(nodes)
                    .map(node -> "\"" + node + ":7001\"")
                    .collect(Collectors.joining(", "))));
    linkTensorFlow(server);
    for (String node : nodes) {
      linkTensorFlow(node);
    }
  }

  /** Spares a host the seconds and the space that unpacking takes, where hard links allow it. */
  private void linkTensorFlow(String host) throws Exception {
    Path unpacked = Path.of(System.getProperty("user.home"), ".javacpp");
    if (Files.isDirectory(unpacked)
        && Files.getFileStore(unpacked).equals(Files.getFileStore(folder))) {
      Path copy = home(host).resolve(".javacpp");
      run("cp -al %s %s".formatted(unpacked, copy));
      Files.deleteIfExists(copy.resolve("cache/.lock"));
      run("find %s -type d -exec chown --reference %s {} +".formatted(copy, home(host)));
    }
  }

  @AfterEach
  final void removeHosts() throws Exception {
    if (Files.exists(folder.resolve("hosts/user.key"))) {
      hosts("down");
    }
  }

  /** Runs a verb of the script, like {@code cut beta}, {@code heal} or {@code halt beta}. */
  protected final void hosts(String words) throws Exception {
    run(TOOL + words);
  }

  /** The home of a host's user, as this machine sees it. */
  protected final Path home(String host) {
    return folder.resolve("hosts").resolve(host).resolve("home/tester");
  }

  /**
   * Starts a shell command in that home, with {@code garrison} on the PATH. To signal it, find it
   * with {@link #processes}.
   */
  protected final RunningProgram startOn(String host, String command) throws IOException {
    return start(
        TOOL + "as " + host + " " + CommandWords.quote("PATH=/srv/garrison/bin:$PATH; " + command));
  }

  /** Runs such a command, checks its exit status, and returns its output. */
  protected final String runOn(String host, int status, String command) throws Exception {
    try (RunningProgram program = startOn(host, command)) {
      assertEquals(status, program.status(), program::text);
      return program.text();
    }
  }
}
