package dev.garrison.testing;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaCodeUnit;
import com.tngtech.archunit.core.domain.JavaMethodCall;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.lang.ArchCondition;
import java.util.List;
import java.util.Set;

/** What holds in every module, for those that test their architecture. They need ArchUnit. */
public final class Architecture {
  private static final String BASE_OF_PROGRAMS = "dev.garrison.runner.process.ConsoleProgram";

  private Architecture() {}

  /** All classes of the product that are on the class path; none of its tests. */
  public static JavaClasses product() {
    return under("dev.garrison");
  }

  /** The product's classes in one package and those below it. */
  public static JavaClasses under(String packageName) {
    return new ClassFileImporter()
        .withImportOption(place ->
            !place.contains("/test-classes/")
                && !place.contains("-tests.jar")
                && !place.contains("test-fixtures"))
        .importPackages(packageName);
  }

  /** Fails where packages depend on each other in a circle. */
  public static void assertNoCycles(JavaClasses classes) {
    slices()
        .matching("dev.garrison.(**)")
        .should()
        .beFreeOfCycles()
        // Core's parsers use its readers, which report through types that the API keeps in core
        .ignoreDependency(
            JavaClass.Predicates.resideInAnyPackage(
                "dev.garrison.core.bytecode", "dev.garrison.core.files", "dev.garrison.core.text"),
            DescribedPredicate.describe(
                "core's error reporting",
                (JavaClass type) ->
                    type.getName()
                        .matches("dev\\.garrison\\.core\\.(UserException|Reason|NearestName)")))
        .check(classes);
  }

  /**
   * Fails where a data set's type, instead of its {@code access()}, tells where its examples are.
   */
  public static void assertNoTypeTestsForAccess(JavaClasses classes) {
    Set<String> hidden = Set.of("AbsentExamples", "ShardedDataset", "ShardedExamples");
    DescribedPredicate<JavaCodeUnit> testsForType =
        DescribedPredicate.describe(
            "test for the type of absent or sharded examples",
            code ->
                code.getInstanceofChecks().stream()
                    .anyMatch(check -> hidden.contains(check.getRawType().getSimpleName())));
    noClasses()
        .should(ArchCondition.from(JavaClass.Predicates.containAnyCodeUnitsThat(testsForType)))
        .because("Dataset.access() says how examples can be reached")
        .check(classes);
  }

  /** Fails where a class builds a Gson of its own, which would accept missing keys. */
  public static void assertOneJsonMapper(JavaClasses classes) {
    noClasses()
        .that()
        .haveNameNotMatching("dev\\.garrison\\.core\\.files\\.(Json|JsonAdapters|RecordAdapter)")
        .should()
        .dependOnClassesThat()
        .haveNameMatching("com\\.google\\.gson\\.Gson(Builder)?")
        .because("Json and StoredJson map all records")
        .check(classes);
  }

  /**
   * Fails where anything but a program ends the process.
   *
   * @param programs the classes that may
   */
  public static void assertOnlyProgramsExit(JavaClasses classes, Class<?>... programs) {
    List<String> names = List.of(programs).stream().map(Class::getName).toList();
    noClasses()
        .that(
            DescribedPredicate.describe(
                "no program",
                (JavaClass c) ->
                    !names.contains(c.getName()) && !c.getName().equals(BASE_OF_PROGRAMS)))
        .should()
        .callMethodWhere(DescribedPredicate.describe("the process ends", Architecture::exits))
        .check(classes);
  }

  private static boolean exits(JavaMethodCall call) {
    JavaClass owner = call.getTargetOwner();
    return call.getName().equals("exit")
        && (owner.isEquivalentTo(System.class) || owner.isAssignableTo(BASE_OF_PROGRAMS));
  }
}
