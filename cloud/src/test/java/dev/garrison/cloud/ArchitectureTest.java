package dev.garrison.cloud;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.tngtech.archunit.ArchConfiguration;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import dev.garrison.testing.Architecture;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("gate")
class ArchitectureTest {
  /** On their class paths there is nothing of it, so no class can use it. */
  @Test
  void noOtherModuleAsksForTheCloudOrForAmazonsSdk() throws IOException {
    int others = 0;
    try (DirectoryStream<Path> poms = Files.newDirectoryStream(Path.of(".."), "*")) {
      for (Path module : poms) {
        Path pom = module.resolve("pom.xml");
        // The release packs all modules
        if (Files.exists(pom) && !module.endsWith("cloud") && !module.endsWith("release")) {
          String text = Files.readString(pom);
          assertFalse(text.contains("garrison-cloud") || text.contains("awssdk"), pom.toString());
          others++;
        }
      }
    }
    assertTrue(others >= 9, "modules: " + others);
  }

  @Test
  void onlyTheEntryPointEndsTheProcessAndNoClassBuildsAGson() {
    ArchConfiguration.withThreadLocalScope(configuration -> {
      // The SDK's thousands of classes say nothing about this
      configuration.setResolveMissingDependenciesFromClassPath(false);
      Architecture.assertOneJsonMapper(Architecture.under("dev.garrison.cloud"));
      Architecture.assertOnlyProgramsExit(
          new ClassFileImporter()
              .withImportOption(new ImportOption.DoNotIncludeTests())
              .importPackagesOf(Main.class),
          Main.class);
    });
  }
}
