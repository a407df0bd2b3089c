package dev.garrison.release;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.garrison.testing.FreePorts;
import dev.garrison.testing.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the commands of operating.md, which share one shell's background jobs. Only the ports
 * differ. Long, since it starts six programs.
 */
@Tag("process")
@Tag("long")
class OperatingGuideIT {
  @TempDir private Path folder;

  @Test
  void theServerReportsItsStateAndABackupRestoresItsFederation() throws Exception {
    Desk desk = new Desk(folder);
    assumeTrue(Outcome.of(desk.shell("command -v curl")).status() == 0, "there is no curl");
    int[] ports = FreePorts.take(2);
    String start =
        passage("(?s)```sh\n(garrison data .*?)```")
            .replace(":7443", ":" + ports[0])
            .replace(":7444", ":" + ports[1]);

    String printed = desk.run(0, start + passage("`(kill .*?)`") + "; wait").out();
    assertTrue(printed.contains(passage("Waiting since \\S+ (.*)")), printed);

    String list = passage("`(garrison site list .*?)`");
    String sites = desk.run(0, list).out();
    desk.run(0, passage("(?m)^(.*tar -cf .*)"));
    assertEquals(
        PosixFilePermissions.fromString("rw-------"),
        Files.getPosixFilePermissions(folder.resolve("fed.tar")));
    Files.move(folder.resolve("fed"), folder.resolve("damaged"));
    desk.run(0, passage("`(tar -x.*?)`"));
    assertEquals(sites, desk.run(0, list).out());
  }

  private static String passage(String pattern) throws IOException {
    return Desk.all(pattern, Desk.read("docs/operating.md")).get(0);
  }
}
