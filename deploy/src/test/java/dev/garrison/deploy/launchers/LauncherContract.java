package dev.garrison.deploy.launchers;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.cluster.tls.TaskId;
import dev.garrison.testing.RunningProgram;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What the deployer relies on, for every launcher. */
@Timeout(600)
public abstract class LauncherContract {
  private static final TaskId TASK = new TaskId("workers", 0);

  private Launcher launcher;
  private Process process;
  private Writer shell;
  private BufferedReader said;

  /** The launcher, with arguments that let it reach {@link #host}. */
  protected abstract Launcher launcher() throws IOException;

  /** A host that the test can reach. */
  protected String host() {
    return "127.0.0.1";
  }

  @BeforeEach
  void open() throws IOException {
    launcher = launcher();
    process = launcher.open(TASK, host());
    shell = process.outputWriter(UTF_8);
    said = process.inputReader(UTF_8);
    // A test may write or read the files that the launcher's program uses while it starts
    say("echo open\n");
    assertEquals("open", said.readLine());
  }

  @AfterEach
  void kill() throws InterruptedException {
    process.destroyForcibly().waitFor();
  }

  @Test
  void theShellReadsCommandsFromStandardInput() throws Exception {
    say("echo \"it's here\"; echo elsewhere >&2; exit 7\n");
    assertEquals("it's here", said.readLine());
    List<String> errors = process.errorReader(UTF_8).lines().toList();
    assertTrue(errors.contains("elsewhere"), errors.toString());
    assertEquals(7, process.waitFor());
  }

  @Test
  void theProgramThatReplacesTheShellEndsWithStandardInput() throws Exception {
    say("exec sh -c 'echo up; cat; echo ended'\n");
    assertEquals("up", said.readLine());
    shell.close();
    assertEquals("ended", said.readLine());
    assertTrue(process.waitFor(5, TimeUnit.MINUTES));
  }

  @Test
  void whatATerminalSendsDoesNotEndIt() throws Exception {
    say("echo up\n");
    assertEquals("up", said.readLine());
    for (String signal : List.of("INT", "HUP", "QUIT")) {
      RunningProgram.signal(signal, process.pid());
    }
    say("echo 'still up'\n");
    assertEquals("still up", said.readLine());
  }

  @Test
  void saysWhatToTryByHand() {
    assertFalse(launcher.byHand(TASK, host()).isBlank());
  }

  private void say(String command) throws IOException {
    shell.write(command);
    shell.flush();
  }
}
