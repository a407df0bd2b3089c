package dev.garrison.tools;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.core.domain.JavaClasses;
import dev.garrison.runner.Main;
import dev.garrison.testing.Architecture;
import dev.garrison.tools.advise.internal.Advise;
import dev.garrison.tools.data.Data;
import dev.garrison.tools.detox.Detox;
import dev.garrison.tools.evaluate.Evaluate;
import dev.garrison.tools.peer.Peer;
import dev.garrison.tools.plot.Plot;
import dev.garrison.tools.predict.internal.Predict;
import dev.garrison.tools.predict.internal.Voter;
import dev.garrison.tools.privacy.internal.PrivacyCommand;
import dev.garrison.tools.redteam.CompareDefences;
import dev.garrison.tools.redteam.RedTeam;
import dev.garrison.tools.replay.Replay;
import dev.garrison.tools.signsgd.SignSgd;
import dev.garrison.tools.site.internal.Site;
import dev.garrison.tools.sweep.Sweep;
import dev.garrison.tools.watch.Watch;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The programs around the runner: what they may do, and that nothing needs them. */
@Tag("gate")
class ArchitectureTest {
  private static final JavaClasses CLASSES = Architecture.product();

  @Test
  void nothingImportsTheTools() {
    noClasses()
        .that()
        .resideOutsideOfPackage("dev.garrison.tools..")
        .should()
        .dependOnClassesThat()
        .resideInAPackage("dev.garrison.tools..")
        .check(CLASSES);
  }

  @Test
  void packagesHaveNoCycles() {
    Architecture.assertNoCycles(CLASSES);
  }

  @Test
  void onlyEntryPointsEndTheProcess() {
    Architecture.assertOnlyProgramsExit(
        CLASSES,
        Main.class,
        Advise.class,
        RedTeam.class,
        CompareDefences.class,
        SignSgd.class,
        Plot.class,
        Data.class,
        Detox.class,
        Peer.class,
        Evaluate.class,
        Predict.class,
        Voter.class,
        PrivacyCommand.class,
        Sweep.class,
        Replay.class,
        Site.class,
        Watch.class);
  }
}
