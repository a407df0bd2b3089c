package dev.garrison.aggregators;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.abort;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.garrison.aggregators.space.Row;
import dev.garrison.aggregators.space.RowSpace;
import dev.garrison.core.Stateful;
import dev.garrison.core.checks.PluginChecks;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ForkJoinPool;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Test;

/** What every rule keeps to, whatever it computes. Each rule's test inherits it. */
public abstract class AggregatorContract {
  /** Half the distance between 1 and the next float: the relative error of one float operation. */
  static final double ROUNDING = 0x1p-24;

  /** Where the rows of a suite that is built in this scope lie. */
  static final ScopedValue<RowSpace> SPACE = ScopedValue.newInstance();

  private static final int F = 2;

  private static final String ROUNDS = "; if this is only rounding, override tolerance()";

  private static final Pattern REQUIREMENT = Pattern.compile("n >= (?:(\\d?)f \\+ )?(\\d)");

  /** The registered one. */
  final String name;

  private final String requirement;
  private final Function<Cohort, Aggregator> rule;
  private final int golden;
  private final RowSpace space = SPACE.orElse(RowSpace.heap());

  /** Tests a rule without pinning the bits of its results. */
  protected AggregatorContract(String name, String requirement, Function<Cohort, Aggregator> rule) {
    this(name, requirement, rule, 0);
  }

  /**
   * @param requirement as its error message words it, like {@code n >= 2f + 1}
   * @param golden hash of {@link #givesTheSameBitsWithEveryKernel}'s results, or 0 for none
   */
  protected AggregatorContract(
      String name, String requirement, Function<Cohort, Aggregator> rule, int golden) {
    this.name = name;
    this.requirement = requirement;
    this.rule = rule;
    this.golden = golden;
  }

  final Aggregator build(Cohort cohort) {
    return rule.apply(cohort);
  }

  /** The least n the requirement allows for this f. */
  final int leastN(int f) {
    Matcher words = REQUIREMENT.matcher(requirement);
    assertTrue(words.matches(), requirement);
    String factor = words.group(1) == null ? "0" : words.group(1);
    int times = factor.isEmpty() ? 1 : Integer.parseInt(factor);
    return Math.max(f, times * f + Integer.parseInt(words.group(2)));
  }

  /** The rule in double, slowly and obviously. Without it, the comparisons are skipped. */
  protected double[] oracle(double[][] rows, int f) {
    return abort("override oracle() to compare " + name + " with a plain version of it");
  }

  /** Whether the output is finite whatever up to f rows hold. */
  protected boolean toleratesNonFinite() {
    return true;
  }

  /** Whether f arbitrary finite rows cannot take the output far. */
  protected boolean isRobust() {
    return true;
  }

  /** Whether rows of random values never tie. */
  protected boolean isSymmetric() {
    return true;
  }

  /** Whether the order of the rows changes not even rounding. */
  protected boolean isSymmetricToTheBit() {
    return golden != 0;
  }

  /** Whether nothing but the rows counts: neither earlier steps nor a length that was set. */
  protected boolean dependsOnRowsAlone() {
    return !isStateful();
  }

  /** Whether the output moves with a shift of all rows. A rule's state does not move with them. */
  protected boolean movesWithRows() {
    return isEquivariant() && !isStateful();
  }

  /** Whether the output is a kind of mean: moves and scales as the rows do. */
  protected boolean isEquivariant() {
    return true;
  }

  /** Error of one coordinate, against the oracle, for n values of size up to 3. */
  protected double tolerance(int n) {
    // n additions and a division, each rounding a number no greater than 3n, over n
    return 3 * (n + 1) * ROUNDING;
  }

  private boolean isStateful() {
    return build(new Cohort(n(), F)) instanceof Stateful;
  }

  /** The end of a failure's message, for a property that a correct rule may lack. */
  private static String unless(String property) {
    return "; if the rule is meant to do so, override " + property + "() to return false";
  }

  final int n() {
    return Math.max(leastN(F) + 2, 6);
  }

  final float[] aggregate(Cohort cohort, float[]... rows) {
    return aggregate(build(cohort), rows);
  }

  final float[] aggregate(Aggregator built, float[]... rows) {
    return aggregate(built, Proposals.of(rows));
  }

  final float[] aggregate(Aggregator built, Proposals proposals) {
    float[] out = Rows.filled(proposals.dimension(), Float.NaN);
    if (space.isHeap()) {
      built.aggregate(proposals, out);
    } else {
      space.scoped(() -> RuleCalls.aggregate(built, Rows.in(space, proposals), Row.of(out)));
    }
    return out;
  }

  @Test
  final void buildsAtTheBoundOfItsRequirement() {
    for (int f = 0; f < 4; f++) {
      Cohort cohort = new Cohort(leastN(f), f);
      assertDoesNotThrow(() -> build(cohort));
    }
  }

  @Test
  final void refusesOneWorkerTooFew() {
    assumeTrue(leastN(F) > F, "no cohort is too small for " + name);
    Cohort cohort = new Cohort(leastN(F) - 1, F);
    Exception e = assertThrows(IllegalArgumentException.class, () -> build(cohort));
    assertEquals(
        "%s: needs %s, got n=%d, f=%d".formatted(name, requirement, cohort.n(), F), e.getMessage());
  }

  @Test
  final void skipsAStepWithTooFewRows() {
    assumeTrue(leastN(F) > F, "any f rows are enough for " + name);
    Aggregator rule = build(new Cohort(n(), F));
    float[][] rows = Rows.random(1, leastN(F) - 1, 40);
    Exception e =
        assertThrows(
            NotEnoughProposalsException.class,
            () -> rule.aggregate(Proposals.of(rows), new float[40]));
    assertEquals(
        "%s: needs %s, got n=%d usable proposals, f=%d"
            .formatted(name, requirement, leastN(F) - 1, F),
        e.getMessage());
  }

  @Test
  final void takesFewerRowsThanDeclaredIfTheyAreEnough() {
    float[][] rows = Rows.random(2, leastN(F), 40);
    float[] fewer = aggregate(new Cohort(n(), F), rows);
    assertClose(oracle(Rows.wide(rows), F), fewer, tolerance(n()), "seed 2" + ROUNDS);
  }

  @Test
  final void agreesWithItsOracle() {
    int[] dimensions = {1, 2, 31, 33, 64, 500, 5000};
    for (int f = 0; f <= 3; f++) {
      for (int more = 0; more < 5; more += 2 - f % 2) {
        int n = leastN(f) + more;
        for (int d : dimensions) {
          long seed = 1000L * n + d;
          float[][] rows = Rows.random(seed, n, d);
          assertClose(
              oracle(Rows.wide(rows), f),
              aggregate(new Cohort(n, f), rows),
              tolerance(n),
              "seed %d, n=%d, f=%d, d=%d".formatted(seed, n, f, d) + ROUNDS);
        }
      }
    }
  }

  @Test
  final void equalRowsAreAFixedPoint() {
    assumeTrue(dependsOnRowsAlone() && isEquivariant(), name + " does not keep equal rows");
    float[] row = Rows.random(3, 1, 300)[0];
    float[][] rows = new float[n()][];
    Arrays.setAll(rows, i -> row.clone());
    float[] out = aggregate(new Cohort(n(), F), rows);
    for (int c = 0; c < row.length; c++) {
      // n additions round a sum of n equal values; the median and a single row do not round at all
      assertEquals(
          row[c],
          out[c],
          n() * ROUNDING * 2 * Math.abs(row[c]),
          "equal rows give another result in column " + c + unless("isEquivariant"));
    }
  }

  @Test
  final void theOrderOfTheRowsDoesNotMatter() {
    assumeTrue(isSymmetric(), name + " has ties to break by worker");
    for (long seed = 0; seed < 10; seed++) {
      float[][] rows = Rows.random(seed, n(), 777);
      float[] out = aggregate(new Cohort(n(), F), rows);
      Collections.shuffle(Arrays.asList(rows), new java.util.Random(seed));
      float[] shuffled = aggregate(new Cohort(n(), F), rows);
      assertArrayEquals(
          out,
          shuffled,
          (float) tolerance(n()),
          "the order of the rows changes the result, seed " + seed + unless("isSymmetric"));
      if (isSymmetricToTheBit()) {
        assertArrayEquals(
            out,
            shuffled,
            "the order of the rows changes the rounding, seed "
                + seed
                + unless("isSymmetricToTheBit"));
      }
    }
  }

  @Test
  final void doesNotDependOnArraysThatItsCallerReuses() {
    KeptArrays.assertNone(() -> build(new Cohort(n(), F)), n());
  }

  @Test
  final void passesTheChecksOfARun() {
    try (PluginChecks checks = PluginChecks.forTests(Assertions::fail)) {
      Aggregator checked = checks.build(() -> build(new Cohort(n(), F)));
      for (int step = 0; step < 6; step++) {
        RuleCalls.aggregate(
            checked,
            new Proposals(step, IntStream.range(0, n()).toArray(), Rows.random(step, n(), 40)),
            new float[40]);
      }
    }
  }

  @Test
  final void doesNotModifyItsInputs() {
    for (float[][] rows : List.of(Rows.random(4, n(), 500), withHostileRows(4, 500))) {
      float[][] before = Rows.copy(rows);
      aggregate(new Cohort(n(), F), rows);
      assertArrayEquals(before, rows);
    }
  }

  @Test
  final void refusesAnOutputOfTheWrongLength() {
    Aggregator rule = build(new Cohort(n(), F));
    Proposals proposals = Proposals.of(Rows.random(5, n(), 10));
    Exception e =
        assertThrows(
            IllegalArgumentException.class, () -> rule.aggregate(proposals, new float[11]));
    assertEquals("out: expected length 10, got 11", e.getMessage());
  }

  @Test
  final void refusesAnOutputThatIsARow() {
    Aggregator rule = build(new Cohort(n(), F));
    float[][] rows = Rows.random(6, n(), 10);
    Exception e =
        assertThrows(
            IllegalArgumentException.class, () -> rule.aggregate(Proposals.of(rows), rows[1]));
    assertEquals("out: must not be a row, is rows[1]", e.getMessage());
  }

  @Test
  final void isFiniteWhateverUpToFRowsHold() {
    assumeTrue(toleratesNonFinite(), name + " passes non-finite values on");
    for (int d : new int[] {1, 70, 9000}) {
      float[][] honest = Rows.random(7, n(), d);
      for (Map.Entry<String, float[]> hostile : hostileRows(d).entrySet()) {
        for (int count = 1; count <= F; count++) {
          for (int first = 0; first + count <= n(); first += 3) {
            float[][] rows = Rows.copy(honest);
            for (int i = first; i < first + count; i++) {
              rows[i] = hostile.getValue().clone();
            }
            float[] out = aggregate(new Cohort(n(), F), rows);
            String where = "%s, d=%d, rows %d+%d".formatted(hostile.getKey(), d, first, count);
            assertTrue(
                IntStream.range(0, d).allMatch(c -> Float.isFinite(out[c])),
                "the result is not finite with " + where + unless("toleratesNonFinite"));
          }
        }
      }
    }
  }

  @Test
  final void isFiniteWhenAllRowsAreHuge() {
    float[][] rows = new float[n()][];
    for (int i = 0; i < n(); i++) {
      rows[i] = Rows.filled(100, i % 3 == 0 ? -Float.MAX_VALUE : Float.MAX_VALUE);
    }
    float[] out = aggregate(new Cohort(n(), F), rows);
    for (float x : out) {
      assertTrue(Float.isFinite(x), Arrays.toString(out));
    }
  }

  @Test
  final void givesTheSameBitsForEveryNumberOfThreads() {
    for (float[][] rows : List.of(Rows.random(8, n(), 30_000), withHostileRows(8, 30_000))) {
      float[] inCaller = aggregate(new Cohort(n(), F), rows);
      for (int threads : new int[] {1, 2, 7}) {
        ForkJoinPool pool = new ForkJoinPool(threads);
        try {
          float[] out = pool.submit(() -> aggregate(new Cohort(n(), F), rows)).join();
          assertArrayEquals(inCaller, out, threads + " threads");
        } finally {
          pool.shutdown();
        }
      }
    }
  }

  @Test
  final void givesTheSameBitsWithEveryKernel() {
    assumeTrue(space.isHeap(), "a device has bits of its own");
    int hash = 1;
    for (int d : new int[] {7, 5000}) {
      hash = 31 * hash + Arrays.hashCode(aggregate(new Cohort(n(), F), Rows.random(9, n(), d)));
      hash = 31 * hash + Arrays.hashCode(aggregate(new Cohort(n(), F), withHostileRows(9, d)));
    }
    assumeTrue(
        golden != 0, "to pin the results, add 0x%x to the test's constructor".formatted(hash));
    assertEquals(
        Integer.toHexString(golden),
        Integer.toHexString(hash),
        "seed 9; the rule, the kernels, the JVM or the machine changed a bit");
  }

  @Test
  final void reusesItsScratchWithoutATrace() {
    assumeTrue(dependsOnRowsAlone(), name + " remembers");
    Aggregator rule = build(new Cohort(n(), F));
    float[][] rows = Rows.random(10, n(), 5000);
    float[] first = new float[5000];
    rule.aggregate(Proposals.of(rows), first);
    assertDoesNotThrow(
        () -> {
          rule.aggregate(Proposals.of(withHostileRows(11, 9000)), new float[9000]);
          rule.aggregate(Proposals.of(Rows.random(12, leastN(F), 100)), new float[100]);
        },
        "the rule fails when the rows' length changes" + unless("dependsOnRowsAlone"));
    float[] again = new float[5000];
    rule.aggregate(Proposals.of(rows), again);
    assertArrayEquals(
        first,
        again,
        "earlier steps change the result; a rule that remembers them implements Stateful");
  }

  @Property(tries = 25, seed = "20261120")
  final void scalesWithItsInputs(
      @ForAll @IntRange(max = 1_000_000) int seed,
      @ForAll @IntRange(min = -20, max = 20) int exponent) {
    if (!dependsOnRowsAlone() || !isEquivariant()) {
      return;
    }
    float[][] rows = Rows.random(seed, n(), 100);
    float[] out = aggregate(new Cohort(n(), F), rows);
    float scale = (float) Math.scalb(1.0, exponent);
    for (float[] row : rows) {
      for (int c = 0; c < row.length; c++) {
        row[c] *= scale;
      }
    }
    float[] scaled = aggregate(new Cohort(n(), F), rows);
    for (int c = 0; c < out.length; c++) {
      // Powers of two do not round
      assertEquals(
          out[c] * scale,
          scaled[c],
          "the result does not scale with the rows, seed " + seed + unless("isEquivariant"));
    }
  }

  @Property(tries = 25, seed = "20261120")
  final void movesWithItsInputs(@ForAll @IntRange(max = 1_000_000) int seed) {
    if (!movesWithRows()) {
      return;
    }
    float[][] rows = Rows.random(seed, n(), 100);
    float[] out = aggregate(new Cohort(n(), F), rows);
    float[] shift = Rows.random(seed + 1, 1, 100)[0];
    for (float[] row : rows) {
      for (int c = 0; c < row.length; c++) {
        row[c] += shift[c];
      }
    }
    float[] moved = aggregate(new Cohort(n(), F), rows);
    for (int c = 0; c < out.length; c++) {
      // Shifting rounds numbers up to 6, and twice what the rule itself does
      assertEquals(
          (double) out[c] + shift[c],
          moved[c],
          6 * ROUNDING + 4 * tolerance(n()),
          "the result does not move with the rows, seed " + seed + unless("movesWithRows"));
    }
  }

  @Property(tries = 25, seed = "20261120")
  final void staysNearTheHonestMeanWhateverFRowsDo(
      @ForAll @IntRange(max = 1_000_000) int seed,
      @ForAll @IntRange(min = -3, max = 30) int exponent) {
    if (!isRobust()) {
      return;
    }
    float[][] rows = Rows.random(seed, n(), 50);
    double[][] honest = Rows.wide(Arrays.copyOfRange(rows, F, n()));
    float factor = (float) Math.pow(10, exponent);
    float[] direction = Rows.random(seed + 1, 1, 50)[0];
    for (int i = 0; i < F; i++) {
      for (int c = 0; c < 50; c++) {
        rows[i][c] = direction[c] * factor;
      }
    }
    double diameter = 0;
    for (double[] a : honest) {
      for (double[] b : honest) {
        diameter = Math.max(diameter, Math.sqrt(Rows.squaredDistance(a, b)));
      }
    }
    double[] out = Rows.wide(new float[][] {aggregate(new Cohort(n(), F), rows)})[0];
    // A row that Krum selects is within √(n − f − 2) diameters of an honest one, and so is a mean
    // of
    // such; a coordinate-wise rule strays by at most the range of the honest values at each
    assertTrue(
        Math.sqrt(Rows.squaredDistance(out, Rows.mean(honest))) <= n() * diameter,
        "f rows take the result far away, seed "
            + seed
            + ", factor "
            + factor
            + unless("isRobust"));
  }

  /** Rows that hostile workers might send, by what is wrong with them. */
  static Map<String, float[]> hostileRows(int d) {
    Map<String, float[]> rows = new LinkedHashMap<>();
    rows.put("NaN", Rows.filled(d, Float.NaN));
    rows.put("+Inf", Rows.filled(d, Float.POSITIVE_INFINITY));
    rows.put("-Inf", Rows.filled(d, Float.NEGATIVE_INFINITY));
    rows.put("+max", Rows.filled(d, Float.MAX_VALUE));
    rows.put("-max", Rows.filled(d, -Float.MAX_VALUE));
    rows.put("denormal", Rows.filled(d, Float.MIN_VALUE));
    rows.put("zero", new float[d]);
    float[] one = Rows.random(21, 1, d)[0];
    one[d / 2] = Float.NaN;
    rows.put("one NaN", one);
    float[] mixed = Rows.random(22, 1, d)[0];
    float[] palette = {
      Float.NaN, Float.MAX_VALUE, Float.NEGATIVE_INFINITY, -Float.MAX_VALUE, Float.POSITIVE_INFINITY
    };
    for (int c = 0; c < d; c++) {
      if (c % 7 < palette.length) {
        mixed[c] = palette[c % 7];
      }
    }
    rows.put("mixed", mixed);
    return rows;
  }

  /** Random rows, two of them hostile: one lost a stretch, one is infinite here and there. */
  final float[][] withHostileRows(long seed, int d) {
    float[][] rows = Rows.random(seed, n(), d);
    Arrays.fill(rows[1], d / 3, d / 2, Float.NaN);
    for (int c = 0; c < d; c += 5) {
      rows[3][c] = c % 2 == 0 ? Float.POSITIVE_INFINITY : Float.NEGATIVE_INFINITY;
    }
    return rows;
  }

  static void assertClose(double[] expected, float[] actual, double tolerance, String message) {
    assertEquals(expected.length, actual.length);
    for (int c = 0; c < expected.length; c++) {
      assertEquals(expected[c], actual[c], tolerance, message + ", column " + c);
    }
  }

  @Test
  final void selectsWhatItAggregates() {
    float[][] rows = Rows.random(3, n(), 40);
    Proposals aggregated = Proposals.of(rows);
    Proposals selected = Proposals.of(rows);
    build(new Cohort(n(), F)).aggregate(aggregated, new float[40]);
    build(new Cohort(n(), F)).select(selected, new float[40]);
    assertArrayEquals(aggregated.excludedWorkers(), selected.excludedWorkers());
  }

  /** Finds a rule that keeps its caller's arrays, by overwriting them after each call. */
  static final class KeptArrays {
    private static final int STEPS = 6;
    private static final int DIMENSION = 40;

    private KeptArrays() {}

    static void assertNone(Supplier<Aggregator> factory, int n) {
      assertArrayEquals(
          results(factory.get(), n, false),
          results(factory.get(), n, true),
          "the results change if the caller reuses its arrays; clone() a row or an output before keeping it, and keep nothing in static fields");
    }

    private static float[][] results(Aggregator rule, int n, boolean overwrites) {
      float[][] results = new float[STEPS][];
      for (int step = 0; step < STEPS; step++) {
        float[][] rows = Rows.random(step, n, DIMENSION);
        float[] out = rule.aggregate(new Proposals(step, IntStream.range(0, n).toArray(), rows));
        results[step] = out.clone();
        if (overwrites) {
          Arrays.fill(out, 0);
          Arrays.stream(rows).forEach(row -> Arrays.fill(row, 0));
        }
      }
      return results;
    }
  }
}
