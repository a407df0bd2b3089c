package dev.garrison.release;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("process")
class ComponentsIT {
  private static final String FILE = "components.cdx.json";

  @Test
  void theListOfComponentsIsThatOfTheBuiltJars() throws IOException {
    Path shipped = Desk.ROOT.resolve(FILE);
    Path fresh =
        Boolean.getBoolean("garrison.regenerate")
            ? shipped
            : Path.of("target", FILE).toAbsolutePath();
    Files.writeString(fresh, Components.ofThisBuild());
    assertEquals(
        -1, Files.mismatch(fresh, shipped), "out of date; copy " + fresh + " to " + shipped);
  }

  @Test
  void scannersFindTheVersionsOfCurlAndLibpng() throws IOException {
    assertTrue(Desk.read(FILE).contains("pkg:generic/curl@"));
    assertTrue(Desk.read(FILE).contains("pkg:generic/libpng@"));
  }
}
