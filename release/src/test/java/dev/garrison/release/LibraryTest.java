package dev.garrison.release;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.math.Quantiles;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaModifier;
import dev.garrison.aggregators.AggregatorContract;
import dev.garrison.aggregators.Median;
import dev.garrison.aggregators.Weights;
import dev.garrison.testing.Architecture;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The rules as a user sees them: from another package, and with the test kit. */
class LibraryTest extends AggregatorContract {
  LibraryTest() {
    super("median", "n >= 2f + 1", cohort -> new Median(cohort, Weights.equal()), 0xa4ed9044);
  }

  @Override
  protected double[] oracle(double[][] rows, int f) {
    return IntStream.range(0, rows[0].length)
        .mapToDouble(c ->
            Quantiles.median().compute(Arrays.stream(rows).mapToDouble(row -> row[c]).toArray()))
        .toArray();
  }

  @Test
  @Tag("gate")
  void theRulesShowNoGuavaAndNoNameClashesWithJavaUtil() {
    List<String> wrong = new ArrayList<>();
    for (JavaClass type : Architecture.product()) {
      if (type.getModifiers().contains(JavaModifier.PUBLIC)) {
        if (Object.class.getResource("/java/util/" + type.getSimpleName() + ".class") != null) {
          wrong.add(type.getName());
        }
        if (type.getName().startsWith("dev.garrison.aggregators")) {
          type.getMembers().stream()
              .filter(member ->
                  member.getModifiers().contains(JavaModifier.PUBLIC)
                      && member.getAllInvolvedRawTypes().stream()
                          .anyMatch(used -> used.getName().startsWith("com.google")))
              .forEach(member -> wrong.add(member.getFullName()));
        }
      }
    }
    // Programs of release 7340539 link to these
    assertEquals(
        List.of(
            "dev.garrison.aggregators.TrustedWorkers.<init>(int,"
                + " com.google.common.collect.ImmutableSortedSet)",
            "dev.garrison.aggregators.TrustedWorkers.ids()"),
        wrong.stream().sorted().toList());
  }
}
