package dev.garrison.aggregators;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.aggregators.HostileScenarios.Scenario;
import dev.garrison.aggregators.space.ColumnStatistic;
import dev.garrison.aggregators.space.DeviceSpace;
import dev.garrison.aggregators.space.Formula;
import dev.garrison.aggregators.space.Row;
import dev.garrison.aggregators.space.RowSpace;
import dev.garrison.aggregators.space.Term;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.state.State;
import dev.garrison.testing.Tier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.EngineFilter;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

/** What holds on every device: it agrees with the heap, and the rules copy no row from it. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
public abstract class DeviceContract {
  private static final int N = 16;
  private static final int F = 3;
  private static final int D = 70;

  private final List<String> log = new ArrayList<>();
  private PluginRegistry registry;
  private DeviceSpace<?> space;

  /** Opens the space under test. */
  protected abstract DeviceSpace<?> open(Consumer<String> lines);

  @BeforeAll
  final void openSpace() {
    registry = PluginRegistry.load(List.of(Aggregator.KIND, PreAggregator.KIND), List.of());
    space = open(log::add);
  }

  @AfterAll
  final void closeSpace() {
    space.close();
    registry.close();
  }

  static List<String> defences() {
    return List.of(
        "clipping,threshold:4 winsorize caf",
        "clipping,threshold:4 tempered",
        "clipping,threshold:4 anchored",
        "anchored,clamp:false",
        "anchored,clamp:false,tempered:true",
        "multi-krum",
        "krum",
        "bulyan",
        "bulyan,variant:multi-krum",
        "median",
        "trimmed-mean",
        "nnm median",
        "nnm trimmed-mean",
        "arc median",
        "nnm geometric-median",
        "bucketing median",
        "server-momentum mean-around-median",
        "phocas",
        "median-of-means",
        "aksel",
        "average-nan",
        "centered-clipping",
        "cge",
        "clipped-average",
        "minimum-diameter-averaging",
        "monna",
        "rfa",
        "rfa,start:zero",
        "smea");
  }

  private Aggregator build(String defence) {
    List<String> names = List.of(defence.split(" ", -1));
    List<PreAggregator> steps = new ArrayList<>();
    Cohort seen = new Cohort(N, F);
    for (String name : names.subList(0, names.size() - 1)) {
      steps.add(
          registry.create(PreAggregator.KIND, PluginSpec.parse(name), HostBindings.of(N, seen)));
      seen = steps.getLast().after(seen);
    }
    return new Pipeline(
        steps,
        registry.create(
            Aggregator.KIND, PluginSpec.parse(names.getLast()), HostBindings.of(N, seen)));
  }

  /** Whether to try every scenario and every rule's suite, and not a sample. */
  protected boolean isExhaustive() {
    return Tier.isFull();
  }

  /** Whether the device takes floats below the least normal one for zero. */
  protected boolean flushesSubnormals() {
    return false;
  }

  /** Returns what the heap must be given to see what the device sees. */
  private Proposals asSeen(Proposals rows) {
    if (!flushesSubnormals()) {
      return rows;
    }
    float[][] flushed = Arrays.stream(rows.rows()).map(float[]::clone).toArray(float[][]::new);
    for (float[] row : flushed) {
      for (int c = 0; c < row.length; c++) {
        row[c] = Math.abs(row[c]) < Float.MIN_NORMAL ? 0 : row[c];
      }
    }
    return rows.withCopies(rows.step(), flushed);
  }

  /** Runs a step in both spaces, and compares results and records. */
  private void assertAgree(
      Aggregator onHeap, Aggregator onDevice, Proposals given, double apart, String name) {
    Proposals rows = asSeen(given);
    float[] expected = onHeap.aggregate(rows);
    Proposals resident = Rows.in(space, given);
    Row out = space.take(rows.dimension());
    long before = space.traffic();
    RuleCalls.aggregate(onDevice, resident, out);
    Optional<double[]> influence = resident.influence(onDevice);
    assertEquals(before, space.traffic(), name);
    double[][] both = Rows.wide(new float[][] {expected, out.values()});
    double allowed = 1e-3 * apart + 2e-7 * Rows.norm(both[0]);
    assertEquals(0, Math.sqrt(Rows.squaredDistance(both[0], both[1])), allowed, name);
    assertEquals(rows.influence(onHeap).isPresent(), influence.isPresent(), name);
    assertEquals(rows.excludedWorkers().length, resident.excludedWorkers().length, name);
    Arrays.stream(resident.handles()).forEach(space::give);
  }

  private static double apart(float[] first, float[] second) {
    double[][] both = Rows.wide(new float[][] {first, second});
    return Math.sqrt(Rows.squaredDistance(both[0], both[1]));
  }

  @ParameterizedTest
  @MethodSource("defences")
  final void agreesWithTheHeapUnderHostileRows(String defence) {
    List<Scenario> all = HostileScenarios.all(N, F, D);
    int stride = isExhaustive() ? 1 : 23;
    float[][] honest = Rows.random(0, 2, D);
    for (int k = Math.floorMod(defence.hashCode(), stride); k < all.size(); k += stride) {
      Scenario scenario = all.get(k);
      space.scoped(() ->
          assertAgree(
              build(defence),
              build(defence),
              scenario.proposals(),
              apart(honest[0], honest[1]),
              scenario.name()));
    }
  }

  /** Products in float would miss by a fifth of the rows' distance. */
  @ParameterizedTest
  @MethodSource("defences")
  final void agreesWithTheHeapOverStepsOfCloseRows(String defence) {
    Aggregator onHeap = build(defence);
    Aggregator onDevice = build(defence);
    // That variant chooses among means in each column, which the heap rounds at every addition
    float spread = defence.endsWith("variant:multi-krum") ? 0.1f : 1e-4f;
    for (int step = 0; step < 3; step++) {
      float[] common = Rows.random(step + 5, 1, 900)[0];
      float[][] rows = Rows.random(step, N, 900);
      for (float[] row : rows) {
        for (int c = 0; c < row.length; c++) {
          row[c] = common[c] + spread * row[c];
        }
      }
      Proposals proposals = new Proposals(step, IntStream.range(0, N).toArray(), rows);
      assertAgree(onHeap, onDevice, proposals, apart(rows[0], rows[1]), "step " + step);
    }
  }

  @Test
  final void reportsTheHeapsInfluence() {
    for (String defence :
        List.of(
            "clipping,threshold:4 winsorize caf",
            "nnm trimmed-mean",
            "bulyan,variant:multi-krum")) {
      Proposals rows = Proposals.of(Rows.random(3, N, D));
      Proposals resident = Rows.in(space, rows);
      Aggregator onHeap = build(defence);
      Aggregator onDevice = build(defence);
      var _ = onHeap.aggregate(rows);
      var _ = onDevice.aggregate(resident);
      assertArrayEquals(
          rows.influence(onHeap).orElseThrow(),
          resident.influence(onDevice).orElseThrow(),
          1e-5,
          defence);
    }
  }

  @Test
  @Tag("gate")
  final void passesTheContractOfEachRule() {
    List<Class<?>> suites =
        isExhaustive()
            ? List.of(
                AkselTest.class,
                AnchoredTest.class,
                AverageNanTest.class,
                AverageTest.class,
                BulyanOfMultiKrumTest.class,
                BulyanTest.class,
                CafTest.class,
                CenteredClippingTest.class,
                CgeTest.class,
                ClippedAverageTest.class,
                GeometricMedianTest.class,
                KrumTest.class,
                MeanAroundMedianTest.class,
                MedianOfMeansTest.class,
                MedianTest.class,
                MinimumDiameterAveragingTest.class,
                MonnaTest.class,
                MultiKrumTest.class,
                PhocasTest.class,
                RfaTest.class,
                SmeaTest.class,
                TemperedTest.class,
                TrimmedMeanTest.class)
            : List.of(CafTest.class, MedianTest.class, MultiKrumTest.class);
    SummaryGeneratingListener listener = new SummaryGeneratingListener();
    var request =
        LauncherDiscoveryRequestBuilder.request()
            .selectors(suites.stream().map(DiscoverySelectors::selectClass).toList())
            .filters(EngineFilter.includeEngines("junit-jupiter"))
            .configurationParameter("junit.jupiter.execution.parallel.enabled", "false")
            .build();
    ScopedValue.where(AggregatorContract.SPACE, space)
        .run(() -> LauncherFactory.create().execute(request, listener));
    assertEquals(
        List.of(),
        listener.getSummary().getFailures().stream()
            .map(failure ->
                failure.getTestIdentifier().getUniqueId() + ": " + failure.getException())
            .toList());
    assertTrue(listener.getSummary().getTestsSucceededCount() > 10L * suites.size());
  }

  @Test
  final void aPluginThatReadsArraysCopiesEachRowOnceAndTheLogSaysSoOnce() {
    Aggregator own = (proposals, out) -> out[0] = proposals.rows()[0][0] + proposals.row(1)[0];
    log.clear();
    for (int step = 0; step < 2; step++) {
      Proposals resident = Rows.in(space, Proposals.of(Rows.random(step, N, D)));
      long before = space.traffic();
      RuleCalls.aggregate(own, resident, space.take(D));
      assertEquals((N + 1L) * D * Float.BYTES, space.traffic() - before);
    }
    assertEquals(1, log.size(), log.toString());
    assertTrue(log.getFirst().contains("reads rows as arrays"), log.getFirst());
  }

  @ParameterizedTest
  @EnumSource
  final void columnsSkipWhatIsNotFinite(ColumnStatistic statistic) {
    for (int n : new int[] {1, 6, 7}) {
      // Column c has c % (n + 1) values that are not finite
      float[][] rows = Rows.random(n, n, 4 * (n + 1));
      float[] kinds = {Float.NaN, Float.NEGATIVE_INFINITY, Float.POSITIVE_INFINITY};
      for (int c = 0; c < rows[0].length; c++) {
        for (int k = 0; k < c % (n + 1); k++) {
          rows[(c + k) % n][c] = kinds[(c + k) % kinds.length];
        }
      }
      float[] expected = new float[rows[0].length];
      float[] actual = new float[rows[0].length];
      RowSpace.heap().columns(statistic, Row.ofEach(rows), n / 3, Row.of(expected));
      space.columns(statistic, Row.ofEach(rows), n / 3, Row.of(actual));
      assertArrayEquals(expected, actual, 1e-6f, "n = " + n);
    }
  }

  @Test
  final void equalRowsAreExactlyZeroApartAndNeighboursAreNot() {
    float[][] rows = Rows.random(1, 5, 3000);
    rows[2] = rows[0].clone();
    rows[3] = rows[0].clone();
    rows[3][7] = Math.nextUp(rows[3][7]);
    rows[4][0] = Float.NaN;
    double[][] squared = space.squaredDistances(Row.ofEach(rows));
    assertEquals(0, squared[0][2]);
    assertEquals(squared[0][1], squared[2][1]);
    assertEquals(Math.pow((double) rows[3][7] - rows[0][7], 2), squared[0][3]);
    assertTrue(Arrays.stream(squared[4]).allMatch(Double::isNaN));
  }

  @Test
  final void formulasHaveJavasMeaning() {
    Term x = Term.row(0);
    Term y = Term.row(1);
    Formula formula =
        Formula.of(
            x.times(Term.number(0)).minus(y.over(Term.constant(4))),
            x.isBelow(y).choose(x.abs().sqrt(), y.min(x).max(Term.constant(-2))),
            x.wide().squared().times(Term.number(1)),
            y.isFinite().choose(y, Term.constant(7)),
            x);
    Row[] in = Row.ofEach(new float[] {-9, 3e30f, 1}, new float[] {8, -4, Float.POSITIVE_INFINITY});
    float[][] out = new float[5][3];
    space.evaluate(formula, new double[] {0.5, 1e-30}, in, Row.ofEach(out));
    assertArrayEquals(new float[] {-6.5f, 1.5e30f, Float.NEGATIVE_INFINITY}, out[0]);
    assertArrayEquals(new float[] {3, -2, 1}, out[1]);
    assertEquals(9e30f, out[2][1], 1e24f);
    assertArrayEquals(new float[] {8, -4, 7}, out[3]);
    assertArrayEquals(in[0].values(), out[4]);
    assertEquals(11, space.totals(formula, new double[] {0.5, 1e-30}, in)[3]);
    assertArrayEquals(
        new float[][] {{1, -9}, {Float.POSITIVE_INFINITY, 8}}, space.gather(in, new int[] {2, 0}));
  }

  @Test
  final void aCopyKeepsItsValuesAndMovesNothing() {
    Row original = Rows.in(space, Proposals.of(new float[] {1, 2})).handle(0);
    Row copy = space.take(2);
    assertArrayEquals(new float[2], copy.values());
    long before = space.traffic();
    original.copyTo(copy);
    space.addScaled(2, original, original);
    assertEquals(before, space.traffic());
    assertArrayEquals(new float[] {1, 2}, copy.values());
    assertArrayEquals(new float[] {3, 6}, original.values());
    assertThrows(IllegalArgumentException.class, () -> copy.copyTo(space.take(3)));
  }

  @Test
  final void aTrialOnACopiedStateLeavesNoTraceAndStateMovesToTheHeap() {
    Anchored real = new Anchored(new Cohort(N, F), true);
    Proposals rows = Proposals.of(Rows.random(1, N, D));
    Proposals resident = Rows.in(space, rows);
    Row out = space.take(D);
    real.aggregate(resident, out);
    long traffic = space.traffic();
    int vectors = space.vectors();
    space.scoped(() -> {
      Anchored copy = new Anchored(new Cohort(N, F), true);
      Pipeline.copyState(real, copy);
      copy.aggregate(resident, out);
    });
    assertEquals(traffic, space.traffic());
    // The collector may free other tests' rows meanwhile
    assertTrue(space.vectors() <= vectors);
    Anchored onHeap = new Anchored(new Cohort(N, F), true);
    State.of(real).loadInto(onHeap);
    assertArrayEquals(out.values(), onHeap.aggregate(rows), 1e-5f);
    assertArrayEquals(out.values(), real.aggregate(resident));
  }
}
