package dev.garrison.deploy.launchers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.cluster.tls.TaskId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SshLauncherTest extends LauncherContract {
  @TempDir private Path folder;

  @Override
  protected Launcher launcher() throws IOException {
    return new SshLauncher(ProgramOnThisMachine.write(folder.resolve("ssh")) + " -p 2222");
  }

  @Test
  void itsOptionsFollowTheUsersOnlyWhereTheProgramIsOpenSsh() throws Exception {
    String ssh = arguments("ssh");
    assertTrue(ssh.startsWith("-p 2222 -T -a -x -o "), ssh);
    assertTrue(ssh.endsWith(" a exec /bin/sh -s"), ssh);
    assertEquals("-p 2222 a exec /bin/sh -s", arguments("wrapper"));
  }

  @ParameterizedTest
  @CsvSource({
    "OpenSSH_7.4p1,false,false",
    "OpenSSH_8.2p1,true,false",
    "OpenSSH_10.0p2,true,true",
    "a wrapper,true,false"
  })
  void settingsForLoginsAreUndoneAsFarAsTheClientKnowsThem(
      String version, boolean remoteCommand, boolean stdinNull) throws Exception {
    Path program =
        Files.writeString(
            folder.resolve("ssh"),
            "#!/bin/sh\nif [ \"$1\" = -V ]; then echo " + version + " >&2; else echo \"$*\"; fi\n");
    assertTrue(program.toFile().setExecutable(true));
    Process process = new SshLauncher(program.toString()).open(new TaskId("workers", 0), "a");
    String words = Programs.answer(process, "");
    assertEquals(remoteCommand, words.contains(" -o RemoteCommand=none "), words);
    assertEquals(stdinNull, words.contains(" -o StdinNull=no "), words);
  }

  private String arguments(String name) throws Exception {
    Path program = ProgramOnThisMachine.write(folder.resolve(name));
    Process process = new SshLauncher(program + " -p 2222").open(new TaskId("workers", 0), "a");
    process.getOutputStream().close();
    assertEquals(0, process.waitFor());
    return Files.readString(folder.resolve("arguments")).strip();
  }
}
