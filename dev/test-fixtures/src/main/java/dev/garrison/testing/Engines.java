package dev.garrison.testing;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;

/**
 * Tests on real engines. They start daemons, some of which listen on all interfaces, so they run
 * only where {@code GARRISON_ENGINES} names the folder that {@code .ci/engines} has filled.
 */
public final class Engines {
  private Engines() {}

  /**
   * That folder. Skips the test without it, or without one of some programs.
   *
   * @param programs names in the PATH
   */
  public static Path assume(String... programs) {
    String folder = System.getenv("GARRISON_ENGINES");
    assumeTrue(folder != null, "GARRISON_ENGINES is not set; see .ci/engines");
    for (String program : programs) {
      assumeTrue(
          Arrays.stream(System.getenv("PATH").split(":"))
              .anyMatch(place -> Files.isExecutable(Path.of(place, program))),
          "there is no " + program);
    }
    return Path.of(folder);
  }

  /** Something in that folder; skips the test if it is not there. */
  public static Path installed(String name) {
    Path place = assume().resolve(name);
    assumeTrue(Files.exists(place), "there is no " + place);
    return place;
  }
}
