package dev.garrison.tools.leaderboard.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.core.OptionValues;
import dev.garrison.core.UserException;
import dev.garrison.core.cli.Arguments;
import dev.garrison.testing.Printed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class VersionChoiceTest {
  @TempDir private Path folder;

  private int version(boolean hasFashion, String... words) throws IOException {
    OptionValues given = Arguments.parse(LeaderboardOptions.all(), words).with("results", folder);
    return VersionChoice.of(
        LeaderboardOptions.of(given),
        () -> {
          if (!hasFashion) {
            throw new UserException("fashion-mnist: no network");
          }
        });
  }

  @Test
  void theLatestIsTheDefaultAndTheFirstHasItsName() throws IOException {
    assertEquals(2, version(true));
    assertEquals(1, version(false, "--benchmark", "1"));
  }

  @Test
  void anEarlierCommandNeedsNoFurtherData() throws IOException {
    try (Printed printed = new Printed()) {
      assertEquals(1, version(false, "--aggregator", "median"));
      assertTrue(printed.err().contains("this is version 1"), printed.err());
    }
    assertThrows(UserException.class, () -> version(false, "--benchmark", "2"));
    assertThrows(UserException.class, () -> version(false, "--attack", "rop"));
  }

  @Test
  void aFolderKeepsItsVersion() throws IOException {
    Files.createDirectory(folder.resolve("tuning"));
    assertEquals(1, version(true));
    String message =
        assertThrows(UserException.class, () -> version(true, "--benchmark", "2")).getMessage();
    assertTrue(message.endsWith("has runs of version 1; name a new folder"), message);
  }
}
