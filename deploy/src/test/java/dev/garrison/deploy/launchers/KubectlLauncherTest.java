package dev.garrison.deploy.launchers;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.garrison.cluster.tls.TaskId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** With a script in kubectl's place, which takes nothing but the two expected commands. */
class KubectlLauncherTest extends LauncherContract {
  @TempDir private Path folder;

  @Override
  protected String host() {
    return "pod-1.service";
  }

  @Override
  protected Launcher launcher() throws IOException {
    return new KubectlLauncher(
        "sh "
            + Files.writeString(
                Files.createTempFile(folder, "kubectl", ""),
                """
                trap '' INT HUP QUIT
                case $* in
                  '-n lab exec --stdin pod-1 -- '*) shift 6; exec "$@" ;;
                  '-n lab get pod pod-1 --output=jsonpath={.status.podIP}') printf 127.0.0.7 ;;
                  *) exit 1 ;;
                esac
                """)
            + " -n lab");
  }

  @Test
  void aNodeIsAtItsPodsAddress() throws IOException {
    assertEquals("127.0.0.7", launcher().locate(TaskId.CLIENT, host()));
  }
}
