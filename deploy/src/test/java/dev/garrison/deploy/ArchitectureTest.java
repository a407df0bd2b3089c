package dev.garrison.deploy;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.core.domain.JavaClasses;
import dev.garrison.deploy.gpu.GpuCommand;
import dev.garrison.deploy.node.NodeMain;
import dev.garrison.deploy.node.PeerMain;
import dev.garrison.deploy.node.TensorFlowMain;
import dev.garrison.deploy.spark.WeightsMain;
import dev.garrison.deploy.task.TaskMain;
import dev.garrison.testing.Architecture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What docs/architecture.md says about deploying; the rest is tested in the runner. */
@Tag("gate")
class ArchitectureTest {
  private static final JavaClasses CLASSES = Architecture.under("dev.garrison.deploy");

  @Test
  void packagesHaveNoCycles() {
    Architecture.assertNoCycles(CLASSES);
  }

  @Test
  void nothingSeesTheLibraryThatIssuesCertificates() {
    noClasses()
        .should()
        .dependOnClassesThat()
        .resideInAPackage("org.bouncycastle..")
        .check(CLASSES);
  }

  @Test
  void aDatasetSaysHowItsExamplesAreReached() {
    Architecture.assertNoTypeTestsForAccess(CLASSES);
  }

  @Test
  void onlyTheMapperBuildsAGson() {
    Architecture.assertOneJsonMapper(CLASSES);
  }

  @Test
  void onlyEntryPointsEndTheProcess() {
    Architecture.assertOnlyProgramsExit(
        CLASSES,
        Main.class,
        GpuCommand.class,
        NodeMain.class,
        PeerMain.class,
        TensorFlowMain.class,
        TaskMain.class,
        WeightsMain.class);
  }
}
