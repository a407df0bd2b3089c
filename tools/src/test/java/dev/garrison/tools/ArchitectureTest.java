package dev.garrison.tools;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClasses;
import dev.garrison.compare.advise.Advise;
import dev.garrison.compare.leaderboard.Leaderboard;
import dev.garrison.compare.python.KeptProgram;
import dev.garrison.compare.redteam.RedTeam;
import dev.garrison.compare.sweep.Sweep;
import dev.garrison.core.Ziggurat;
import dev.garrison.runner.Main;
import dev.garrison.runner.Resume;
import dev.garrison.testing.Architecture;
import dev.garrison.tools.data.Data;
import dev.garrison.tools.detox.Detox;
import dev.garrison.tools.evaluate.Evaluate;
import dev.garrison.tools.export.Export;
import dev.garrison.tools.peer.Peer;
import dev.garrison.tools.plot.Plot;
import dev.garrison.tools.predict.Predict;
import dev.garrison.tools.predict.Voter;
import dev.garrison.tools.privacy.PrivacyCommand;
import dev.garrison.tools.replay.Replay;
import dev.garrison.tools.signsgd.SignSgd;
import dev.garrison.tools.site.Site;
import dev.garrison.tools.watch.Watch;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What the runner, the modules below it and the programs around it may do. */
@Tag("gate")
class ArchitectureTest {
  private static final JavaClasses CLASSES = Architecture.product();

  @Test
  void packagesHaveNoCycles() {
    Architecture.assertNoCycles(CLASSES);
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
        Resume.class,
        Export.class,
        Advise.class,
        Leaderboard.class,
        RedTeam.class,
        KeptProgram.class,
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

  /** The class java.util.Random may draw normal numbers, since it specifies its algorithm. */
  @Test
  void nothingDrawsByAnAlgorithmThatJdksChange() {
    noClasses()
        .that()
        .doNotBelongToAnyOf(Ziggurat.class)
        .should()
        .accessTargetWhere(
            method("(?!java\\.util\\.Random\\.nextGaussian\\(\\)).*\\.next(Gaussian|Exponential)"))
        .orShould()
        .accessTargetWhere(method("java\\.util\\.random\\..*\\.getDefault"))
        .because("Ziggurat.nextNormal gives the same numbers on every JDK")
        .check(CLASSES);
  }

  /** The exempt classes compute only figures, messages and reports. */
  @Test
  void trainingCallsNoFunctionWhoseRoundingIsUnspecified() {
    noClasses()
        .that()
        .resideOutsideOfPackage("dev.garrison.results.figures..")
        .and()
        .haveNameNotMatching(
            ".*\\.(BudgetText|DrawnFaults|GroupEpsilon|Measures|Prediction|RunResult|Statistics|TimingReport|WorkersFigure)")
        .should()
        .accessTargetWhere(
            method(
                "java\\.lang\\.Math\\.(exp|expm1|log|log10|log1p|pow|cbrt|hypot|a?(sin|cos|tan)[h2]?)"))
        .because("StrictMath gives the same bits on every JDK")
        .check(CLASSES);
  }

  private static DescribedPredicate<JavaAccess<?>> method(String regex) {
    Pattern pattern = Pattern.compile(regex + "\\(");
    return DescribedPredicate.describe(
        "the method is %s".formatted(regex),
        access -> pattern.matcher(access.getTarget().getFullName()).lookingAt());
  }
}
