package dev.garrison.deploy;

import static com.google.common.collect.Iterables.getOnlyElement;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import dev.garrison.testing.FreePorts;
import dev.garrison.testing.RunningProgram;
import dev.garrison.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Does what the README says about a cluster on one machine, and compares the numbers with those of
 * one process. Only the ports, the install folder and the number of steps differ.
 */
@Tag("process")
@Tag("gate")
class ReadmeClusterIT {
  private static final int STEPS = Tier.choose(3, 20);
  private static final Pattern NUMBERS =
      Pattern.compile("step=" + STEPS + " top1-X-acc=\\S+ loss=\\S+");

  @TempDir private Path folder;
  private final List<RunningProgram> started = new ArrayList<>();
  private Path root;

  @BeforeEach
  void linkPrograms() throws IOException {
    root = Path.of(System.getProperty("garrison.root")).toRealPath();
    Files.createSymbolicLink(folder.resolve("bin"), root.resolve("bin"));
  }

  @AfterEach
  void kill() {
    started.forEach(RunningProgram::close);
  }

  @Test
  void theNumbersAreThoseOfOneProcess() throws Exception {
    String readme = Files.readString(root.resolve("README.md"));
    int[] ports = FreePorts.take(3);
    String section =
        between(readme, "## Deploy it\n", "\n## ")
            .replace("127.0.0.1:7000", "127.0.0.1:" + ports[0])
            .replace("127.0.0.1:7001", "127.0.0.1:" + ports[1])
            .replace("127.0.0.1:7002", "127.0.0.1:" + ports[2])
            .replace("deploy cluster.json", "deploy --install-dir nodes cluster.json");
    List<String> commands = commands(section);
    assertEquals(3, commands.size(), section);
    Files.writeString(folder.resolve("MyMedian.java"), between(readme, "```java\n", "```"));
    String compile = "javac" + between(readme, "$ javac", "\n");
    assertEquals(0, run(compile.replace("$GARRISON_HOME", root.toString())).status());
    assertEquals(0, run(commands.get(0)).status());
    assertEquals(0, run(commands.get(1)).status());

    RunningProgram deploy = run(commands.get(2));
    String across = numbers(deploy);
    assertTrue(deploy.text().contains("cluster is up: 2 nodes"), deploy::text);
    assertFalse(deploy.text().contains("warn: "), deploy::text);
    // Nodes on this machine get the scripts and the plugins, and run the deployer's jars
    Path installed = getOnlyElement(MoreFiles.listFiles(folder.resolve("nodes")));
    assertTrue(Files.exists(installed.resolve("plugins")));
    assertFalse(Files.exists(installed.resolve("lib")));

    assertEquals(numbers(run("garrison train --config run.json")), across);

    // The guide's liar is named with its node, in a run that its folder alone resumes
    String liar = " --nb-local-byz-workers 1 --local-attack blind-inversion,factor:10";
    numbers(run(commands.get(2) + liar + " --local-attack-ids 3 --checkpoint-dir lied"));
    RunningProgram down = run("garrison resume lied --max-step 40");
    assertEquals(2, down.status(), down::text);
    RunningProgram again = run("garrison deploy lied --max-step 40");
    assertEquals(0, again.status(), again::text);
    assertTrue(again.text().contains("result: step=" + (STEPS + 40)), again::text);
    String node = "workers:1 at 127.0.0.1:" + ports[2];
    assertTrue(again.text().contains("Worker 3 on node " + node + " is "), again::text);
    for (String file : List.of("report.html", "outcome.json")) {
      assertTrue(Files.readString(folder.resolve("lied").resolve(file)).contains(node), file);
    }
  }

  @Tag("long")
  @Test
  void aStoppedDeploymentPrintsTheCommandThatResumesIt() throws Exception {
    int[] ports = FreePorts.take(2);
    Files.writeString(
        folder.resolve("cluster.json"),
        "{\"ps\":[\"127.0.0.1:%d\"],\"workers\":[\"127.0.0.1:%d\"]}".formatted(ports[0], ports[1]));
    RunningProgram deploy =
        run(
            "garrison deploy cluster.json --install-dir nodes --dataset blobs --model logistic"
                + " --aggregator average --nb-workers 2 --max-step 10000000 --checkpoint-dir run");
    deploy.await("step ");
    deploy.terminate();
    assertEquals(143, deploy.status(), deploy::text);

    String printed = between(deploy.text() + "\n", "resume: ", "\n");
    MoreFiles.deleteRecursively(folder.resolve("nodes"), RecursiveDeleteOption.ALLOW_INSECURE);
    RunningProgram resumed = run(printed + " --max-step 2");

    assertEquals(0, resumed.status(), resumed::text);
    assertTrue(resumed.text().contains("result: step="), resumed::text);
    assertTrue(Files.exists(folder.resolve("nodes")), resumed::text);
  }

  @Test
  void theServerOfAClusterThatDoesNotComeUpLeavesNothing() throws Exception {
    Path dir = folder.resolve("run");
    RunningProgram deploy =
        run(
            "garrison deploy '{\"ps\":[\"127.0.0.1:0\"],\"workers\":[\"127.0.0.1:0\"]}' --java none --install-dir nodes"
                + " --dataset blobs --aggregator average --nb-workers 2 --checkpoint-dir "
                + dir);
    deploy.await("failed: --java none");

    assertEquals(1, deploy.status(), deploy::text);
    assertFalse(Files.exists(dir));
    assertFalse(deploy.text().contains("result:"), deploy::text);
  }

  @Test
  void aStoppedTaskDoesNotAdviseADeployment() throws Exception {
    int[] ports = FreePorts.take(2);
    String task =
        "env TF_CONFIG='{\"cluster\":{\"ps\":[\"127.0.0.1:%d\"],\"worker\":[\"127.0.0.1:%d\"]},\"task\":{\"type\":\"%s\",\"index\":0}}'"
            + " garrison task --insecure --dataset blobs --model logistic --aggregator average"
            + " --nb-workers 2 --max-step 10000000 --checkpoint-dir run";
    run(task.formatted(ports[0], ports[1], "worker"));
    RunningProgram server = run(task.formatted(ports[0], ports[1], "ps"));
    server.await("step ");
    server.terminate();

    assertEquals(143, server.status(), server::text);
    assertTrue(server.text().contains("resume: give the command again, with"), server::text);
  }

  private RunningProgram run(String command) throws IOException {
    String quicker = command.replace("\"max-step\": 200", "\"max-step\": " + STEPS);
    // The shell becomes the program, and signals are the program's
    RunningProgram run =
        DeployContract.start(List.of("bash", "-c", "PATH=$PWD/bin:$PATH; exec " + quicker), folder);
    started.add(run);
    return run;
  }

  private static String numbers(RunningProgram run) throws Exception {
    assertEquals(0, run.status(), run::text);
    Matcher numbers = NUMBERS.matcher(run.text());
    assertEquals(true, numbers.find(), run::text);
    return numbers.group();
  }

  private static List<String> commands(String text) {
    return text.lines()
        .filter(line -> line.startsWith("$ "))
        .map(line -> line.substring(2))
        .toList();
  }

  private static String between(String text, String begin, String end) {
    int from = text.indexOf(begin) + begin.length();
    return text.substring(from, text.indexOf(end, from));
  }
}
