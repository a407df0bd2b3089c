package dev.garrison.deploy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.garrison.testing.Engines;
import dev.garrison.testing.RunningProgram;
import java.io.IOException;
import java.nio.file.Files;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What happens to processes in containers. Long, since each test starts several JVMs. */
@Tag("long")
class ContainerIT extends EngineSuite {
  private RunningProgram rank(int rank, int steps) throws IOException {
    return start(
        "env GARRISON_JOB=j GARRISON_SIZE=2 GARRISON_RANK=%d BIN/garrison-task --lease 200 --use-gpu --experiment blobs,model:jvm-logistic --aggregator average --nb-workers 2 --checkpoint-dir run --until-step %d"
            .formatted(rank, steps));
  }

  @Test
  void aTerminatedServerFailsAndItsNodeServesTheNext() throws Exception {
    RunningProgram first = rank(0, 10_000_000);
    RunningProgram node = rank(1, 10_000_000);
    awaitStep("run", true);
    first.terminate();
    assertEquals(143, first.status(), first::text);
    int last = steps("run").size() + 3;
    RunningProgram second = rank(0, last);
    assertEquals(0, second.status(), second::text);
    assertEquals(0, node.status(), node::text);
    assertTrue(second.text().matches("(?s).*, (no|on the) GPU.*"), second::text);
    assertEquals(last, steps("run").size());
    assertEndedInOrder("run");
    assertFalse(Files.exists(folder.resolve(".garrison-j")));
  }

  @Test
  void aUserWithoutAPasswdEntryOwnsItsFolders() throws Exception {
    Engines.assume("setpriv");
    assumeTrue(System.getProperty("user.name").equals("root"), "only root can change its user");
    // A copy, since that user may be unable to read the source tree
    run("BIN/deploy --export archive --to garrison.tar.gz");
    run("tar xf garrison.tar.gz");
    run("chown -R 54321 .");
    run(
        "setpriv --reuid 54321 --regid 54321 --clear-groups bin/deploy --export kubernetes --to out --image i --cluster '{\"ps\":[\"a:0\"],\"workers\":[\"a:0\"]}' --runner '--aggregator average --nb-workers 1 --max-step 1'");
    assertEquals(54321, Files.getAttribute(folder.resolve("out/secrets.yaml"), "unix:uid"));
  }
}
