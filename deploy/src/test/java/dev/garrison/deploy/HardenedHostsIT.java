package dev.garrison.deploy;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import org.junit.jupiter.api.Test;

/** Deploys to hosts whose mounts forbid programs, and whose SSH settings are meant for people. */
class HardenedHostsIT extends HostsSuite {
  private static final String DEPLOY =
      "garrison deploy --cluster @cluster.json --deploy --id ps:0 --omit ";
  private static final String TRAIN =
      "--dataset blobs --aggregator average --nb-workers 1 --max-step 2 --checkpoint-dir -";
  private static final String RUNNER = "--runner '" + TRAIN + "'";

  @Test
  void aNoexecTemporaryFolderAndSettingsForLoginsDoNoHarm() throws Exception {
    boot("alpha", "beta");
    hosts("root beta mount -o remount,bind,noexec /tmp");
    Files.writeString(
        home("alpha").resolve(".ssh/config"),
        "Host beta\n  RemoteCommand exec bash -l\n  RequestTTY force\n");
    runOn("alpha", 0, DEPLOY + "--doctor");
    String run = runOn("alpha", 0, DEPLOY + RUNNER);
    assertFalse(run.contains("slow TLS") || run.contains("BoringSSL"), run);
    assertTrue(run.contains("timing, a step of "), run);

    String forced = "--env GARRISON_JAVA_OPTS=-Dio.grpc.netty.shaded.io.netty.native.workdir=/tmp ";
    String slow = runOn("alpha", 0, DEPLOY + forced + RUNNER);
    assertTrue(slow.contains("BoringSSL does not load from /tmp"), slow);
    assertTrue(slow.contains(", slow TLS)"), slow);
  }

  @Test
  void aNoexecHomeIsNamedByTheDoctorByANodeAndByARun() throws Exception {
    boot("alpha", "beta");
    hosts("root beta mount -o remount,bind,noexec /home");
    for (String said :
        new String[] {
          runOn("alpha", 1, DEPLOY + "--doctor"),
          runOn("alpha", 2, DEPLOY + RUNNER),
          runOn("beta", 1, "garrison train " + TRAIN)
        }) {
      assertTrue(said.contains("from /home/tester/.javacpp/cache, since no program may run"), said);
      assertFalse(said.contains("\tat "), said);
    }
    String moved = "--env GARRISON_JAVA_OPTS=-Dorg.bytedeco.javacpp.cachedir=/tmp/tensorflow ";
    runOn("alpha", 0, DEPLOY + moved + "--doctor");
    runOn("alpha", 0, DEPLOY + moved + RUNNER);
  }
}
