package dev.garrison.runner;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.Architectures.layeredArchitecture;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import dev.garrison.cluster.tls.CertificateAuthority;
import dev.garrison.core.OptionValues;
import dev.garrison.experiments.graphs.EmptyGraph;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.stored.Identity;
import dev.garrison.testing.Architecture;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tensorflow.Graph;

/** The one-way dependencies of docs/architecture.md. */
@Tag("gate")
class ArchitectureTest {
  private static final JavaClasses CLASSES = Architecture.product();

  @Test
  void modulesDependOneWay() {
    layeredArchitecture()
        .consideringOnlyDependenciesInLayers()
        .layer("core")
        .definedBy("dev.garrison.core..")
        .layer("aggregators")
        .definedBy("dev.garrison.aggregators..")
        .layer("attacks")
        .definedBy("dev.garrison.attacks..")
        .layer("experiments")
        .definedBy("dev.garrison.data..", "dev.garrison.experiments..")
        .layer("cluster")
        .definedBy("dev.garrison.cluster..")
        .layer("sites")
        .definedBy("dev.garrison.sites..")
        .layer("results")
        .definedBy("dev.garrison.results..")
        .layer("runner")
        .definedBy("dev.garrison.runner..")
        .whereLayer("core")
        .mayNotAccessAnyLayer()
        .whereLayer("aggregators")
        .mayOnlyAccessLayers("core")
        .whereLayer("attacks")
        .mayOnlyAccessLayers("core", "aggregators")
        .whereLayer("experiments")
        .mayOnlyAccessLayers("core", "aggregators")
        .whereLayer("cluster")
        .mayOnlyAccessLayers("core", "aggregators", "attacks", "experiments")
        .whereLayer("sites")
        .mayOnlyAccessLayers("core", "aggregators", "experiments", "cluster")
        .whereLayer("results")
        .mayOnlyAccessLayers("core", "aggregators", "experiments", "cluster", "sites")
        .check(CLASSES);
  }

  @Test
  void theStagesOfReadingATablePointOneWay() {
    layeredArchitecture()
        .consideringOnlyDependenciesInLayers()
        .layer("reading")
        .definedBy("dev.garrison.data.tables.reading")
        .layer("inference")
        .definedBy("dev.garrison.data.tables.inference")
        .layer("review")
        .definedBy("dev.garrison.data.tables", "dev.garrison.data.leaks")
        .whereLayer("reading")
        .mayNotAccessAnyLayer()
        .whereLayer("inference")
        .mayOnlyAccessLayers("reading")
        .check(CLASSES);
  }

  /** A transport can then be added without a word to the training. */
  @Test
  void trainingKnowsNoTransport() {
    noClasses()
        .that()
        .resideInAnyPackage(
            "dev.garrison.runner.diagnostics..",
            "dev.garrison.runner.training..",
            "dev.garrison.runner.trainers..")
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage(
            "dev.garrison.cluster.remote..",
            "dev.garrison.cluster.node..",
            "dev.garrison.cluster.wire..",
            "dev.garrison.cluster.tls..",
            "dev.garrison.cluster.udp..",
            "dev.garrison.cluster.dial..",
            "dev.garrison.cluster.listen..",
            "io.grpc..")
        .check(CLASSES);
  }

  /** A Java program, a file and a command line then come to the same run. */
  @Test
  void onlyProgramsReadCommandLines() {
    noClasses()
        .that()
        .resideInAnyPackage(
            "dev.garrison.cluster..",
            "dev.garrison.sites..",
            "dev.garrison.results..",
            "dev.garrison.runner.config..",
            "dev.garrison.runner.diagnostics..",
            "dev.garrison.runner.training..",
            "dev.garrison.runner.trainers..",
            "dev.garrison.runner.transport..",
            "dev.garrison.runner.provenance..",
            "dev.garrison.runner.records..",
            "dev.garrison.runner.state..")
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage(
            "dev.garrison.runner.cli..", "dev.garrison.core.cli..", "org.apache.commons.cli..")
        .check(CLASSES);
  }

  /** Two spellings of one run then behave alike. */
  @Test
  void onlyWhoCompletesOrStoresOptionsReadsTheirText() {
    noClasses()
        .that(
            not(
                resideInAnyPackage(
                        "..runner.config..",
                        "..runner.provenance..",
                        "..runner.recommendation..",
                        "..runner.shortform..")
                    .or(
                        simpleNameIn(
                            "EarlyCheck",
                            "ExperimentObject",
                            "PartsFactory",
                            "TrialOptions",
                            "TypedCommand",
                            "UpgradedRun"))))
        .should()
        .callMethod(RunConfig.class, "options")
        .check(CLASSES);
    noClasses()
        .that()
        .resideInAnyPackage(
            "..runner.diagnostics..",
            "..runner.trainers..",
            "..runner.transport..",
            "..runner.validation..")
        .should()
        .dependOnClassesThat()
        .belongToAnyOf(OptionValues.class)
        .check(CLASSES);
  }

  @Test
  void onlyWhoMigratesOrPrintsAWholeIdentitySeesItsTree() {
    noClasses()
        .that(
            not(
                resideInAnyPackage("..runner.stored..", "..runner.provenance..")
                    .or(
                        simpleNameIn(
                            "RepeatedRun",
                            "Resumption",
                            "RetiredStage",
                            "SettingsSection",
                            "UpgradedRun"))))
        .should()
        .callMethod(Identity.class, "json")
        .check(CLASSES);
  }

  private static DescribedPredicate<JavaClass> simpleNameIn(String... names) {
    return DescribedPredicate.describe(
        String.join(", ", names), type -> List.of(names).contains(type.getSimpleName()));
  }

  @Test
  void onlyTheGraphsSeeTensorFlow() {
    noClasses()
        .that()
        .resideOutsideOfPackages(
            "dev.garrison.experiments..",
            "dev.garrison.runner.optimizers..",
            "dev.garrison.runner.state..",
            "dev.garrison.results.records..",
            "dev.garrison.runner.process..",
            "dev.garrison.runner.validation..",
            "dev.garrison.runner.weights..",
            "dev.garrison.sites.member..")
        .should()
        .dependOnClassesThat()
        .resideInAPackage("org.tensorflow..")
        .check(CLASSES);
  }

  @Test
  void graphsBeginInOnePlace() {
    noClasses()
        .that()
        .doNotBelongToAnyOf(EmptyGraph.class)
        .should()
        .callConstructor(Graph.class)
        .because("Graphs.empty() sees to the names of nodes")
        .check(CLASSES);
  }

  @Test
  void onlyTheClusterKnowsTheNetwork() {
    noClasses()
        .that()
        .resideOutsideOfPackages("dev.garrison.cluster..", "dev.garrison.sites..")
        .should()
        .dependOnClassesThat()
        .resideInAPackage("io.grpc..")
        .check(CLASSES);
  }

  @Test
  void onlyWhoReadsMessagesKnowsTheirFormat() {
    noClasses()
        .that()
        .resideOutsideOfPackages(
            "dev.garrison.cluster..",
            "dev.garrison.sites..",
            "dev.garrison.experiments.datasets..",
            "dev.garrison.experiments.device..",
            "dev.garrison.experiments.imported..",
            "dev.garrison.experiments.tuning..")
        .should()
        .dependOnClassesThat()
        .resideInAPackage("com.google.protobuf..")
        .because("the cluster has messages of its own; TFRecords and graphs have TensorFlow's")
        .check(CLASSES);
  }

  @Test
  void librariesBelowTheRunnerLogThroughTheApiOnly() {
    noClasses()
        .should()
        .dependOnClassesThat()
        .resideInAPackage("org.apache.logging.log4j.core..")
        .check(CLASSES);
  }

  @Test
  void onlyTheAuthoritySeesTheLibraryThatIssuesCertificates() {
    noClasses()
        .that()
        .doNotHaveFullyQualifiedName(CertificateAuthority.class.getName())
        .should()
        .dependOnClassesThat()
        .resideInAPackage("org.bouncycastle..")
        .check(CLASSES);
  }
}
