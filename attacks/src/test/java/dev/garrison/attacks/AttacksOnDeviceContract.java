package dev.garrison.attacks;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.aggregators.Cohort;
import dev.garrison.aggregators.Proposals;
import dev.garrison.aggregators.kernels.Vectors;
import dev.garrison.aggregators.space.DeviceSpace;
import dev.garrison.aggregators.space.Row;
import dev.garrison.aggregators.space.RowSpace;
import dev.garrison.core.checks.PluginChecks;
import dev.garrison.core.state.State;
import dev.garrison.testing.Tier;
import java.lang.ref.Reference;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.EngineFilter;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

/** What holds on every device: attacks agree with the heap, and copy no row from it. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
public abstract class AttacksOnDeviceContract {
  private static final Cohort COHORT = new Cohort(11, 2);
  private static final int D = 240;
  private static final long VECTOR = (long) D * Float.BYTES;

  private static final List<String> DEFENCES =
      List.of(
          "clipping,threshold:22 winsorize caf",
          "clipping,threshold:22 tempered",
          "clipping,threshold:22 anchored",
          "multi-krum",
          "bulyan",
          "nnm median",
          "nnm trimmed-mean");

  private final List<String> log = new ArrayList<>();
  private DeviceSpace<?> space;

  /** Opens the space under test. */
  protected abstract DeviceSpace<?> open(Consumer<String> lines);

  @BeforeAll
  final void openSpace() {
    space = open(log::add);
  }

  @BeforeEach
  final void clearLog() {
    log.clear();
  }

  @AfterAll
  final void closeSpace() {
    space.close();
  }

  /** Each attack with every defence, or in the quick tier with one of them in turn. */
  static Stream<Arguments> pairs() {
    List<Arguments> pairs = new ArrayList<>();
    for (int a = 0; a < AttackedRun.ROW_ATTACKS.size(); a++) {
      for (int k = 0; k < Tier.choose(1, DEFENCES.size()); k++) {
        String defence = DEFENCES.get((a + k) % DEFENCES.size());
        pairs.add(Arguments.of(AttackedRun.ROW_ATTACKS.get(a), defence));
      }
    }
    return pairs.stream();
  }

  /** Runs a step, and returns how many vectors the attack and the defence have copied. */
  private long copied(AttackedRun run, long step, float[][] honest) {
    run.receive(honest);
    long before = space.traffic();
    run.step(step);
    return (space.traffic() - before) / VECTOR;
  }

  private static void step(AttackedRun run, long step, float[][] honest) {
    run.receive(honest);
    run.step(step);
  }

  /** Requires the same values that are not finite, and the rest within a thousandth. */
  private static void assertAgree(AttackedRun onHeap, AttackedRun onDevice, String name) {
    float[][] honest = onHeap.draw(0);
    double apart = Defences.distance(honest[0], Defences.wide(honest[1]));
    for (int k = 0; k < onHeap.forged.length; k++) {
      float[] expected = onHeap.forged[k].values();
      float[] actual = onDevice.forged[k].values();
      double squared = 0;
      for (int c = 0; c < D; c++) {
        assertEquals(Float.isFinite(expected[c]), Float.isFinite(actual[c]), name);
        squared += Float.isFinite(expected[c]) ? Math.pow((double) expected[c] - actual[c], 2) : 0;
      }
      assertEquals(0, Math.sqrt(squared), 1e-3 * apart, name);
    }
  }

  @ParameterizedTest
  @MethodSource("pairs")
  @Tag("gate")
  final void agreesWithTheHeapAndCopiesNothing(String attack, String defence) {
    AttackedRun onHeap = new AttackedRun(attack, defence, RowSpace.heap(), COHORT, D);
    AttackedRun onDevice = new AttackedRun(attack, defence, space, COHORT, D);
    List<Integer> alive = new ArrayList<>();
    long copied = 0;
    for (int step = 0; step < 7; step++) {
      // The last steps repeat their rows, since a rule takes a vector when it first clips a row
      float[][] honest = onHeap.draw(Math.min(step, 2));
      step(onHeap, step, honest);
      copied += copied(onDevice, step, honest);
      assertAgree(onHeap, onDevice, "step " + step);
      alive.add(space.vectors());
    }
    // In the whole run: a fixed direction or mask, and each liar's pattern of noise
    assertTrue(copied <= 1 + COHORT.f(), copied + " vectors");
    // The collector may free other tests' rows meanwhile, and separated rows take a few more
    assertTrue(alive.getLast() <= alive.get(3) + COHORT.f(), alive.toString());
    try {
      assertEquals(List.of(), log);
    } finally {
      Reference.reachabilityFence(onDevice);
    }
  }

  static List<String> attacks() {
    return AttackedRun.ROW_ATTACKS;
  }

  @ParameterizedTest
  @MethodSource("attacks")
  @Tag("gate")
  final void recoversFromHostileRowsAsTheHeapDoes(String attack) {
    float[] hostile = {Float.NaN, Float.POSITIVE_INFINITY, 3.4e38f};
    float value = hostile[Math.floorMod(attack.hashCode(), hostile.length)];
    for (float sent : Tier.choose(new float[] {value}, hostile)) {
      AttackedRun onHeap = new AttackedRun(attack, "median", RowSpace.heap(), COHORT, D);
      AttackedRun onDevice = new AttackedRun(attack, "median", space, COHORT, D);
      for (int step = 0; step < 3; step++) {
        float[][] honest = onHeap.draw(step);
        if (step == 1) {
          honest[2][5] = sent;
        }
        step(onHeap, step, honest);
        step(onDevice, step, honest);
        for (int k = 0; step != 1 && k < COHORT.f(); k++) {
          assertEquals(
              Vectors.allFinite(onHeap.forged[k].values()),
              Vectors.allFinite(onDevice.forged[k].values()),
              sent + " at step " + step);
        }
      }
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "resonance,distinct:false",
        "saved-label-flip,period:4",
        AttackedRun.BACKDOOR + ",blind:true",
        "rop"
      })
  final void aCheckpointMovesBetweenSpaces(String attack) {
    AttackedRun onHeap = new AttackedRun(attack, "median", RowSpace.heap(), COHORT, D);
    AttackedRun onDevice = new AttackedRun(attack, "median", space, COHORT, D);
    for (int step = 0; step < 3; step++) {
      float[][] honest = onHeap.draw(step);
      step(onHeap, step, honest);
      step(onDevice, step, honest);
      assertAgree(onHeap, onDevice, "step " + step);
      State ofHeap = State.of(onHeap.attack);
      State ofDevice = State.of(onDevice.attack);
      assertEquals(ofHeap.names(), ofDevice.names());
      ofDevice.loadInto(onHeap.attack);
      ofHeap.loadInto(onDevice.attack);
    }
  }

  @Test
  final void aGoalInAnArrayIsPursuedOnTheDevice() {
    Function<KnownModel, ColludingAttack> own =
        _ -> {
          GoalSearch search = new GoalSearch();
          return (view, forged) -> search.forge(view, Defences.honest(5, 1, D)[0], forged);
        };
    AttackedRun onHeap = new AttackedRun(own, DEFENCES.getFirst(), RowSpace.heap(), COHORT, D);
    AttackedRun onDevice = new AttackedRun(own, DEFENCES.getFirst(), space, COHORT, D);
    step(onHeap, 0, onHeap.draw(0));
    // The goal goes up, and the row that was found comes down and goes up
    assertEquals(3, copied(onDevice, 0, onHeap.draw(0)));
    assertAgree(onHeap, onDevice, "own");
  }

  @Test
  final void anAttackThatReadsArraysCopiesEachRowOnceAndTheLogSaysSoOnce() {
    ColludingAttack own =
        (view, forged) -> {
          for (float[] row : forged) {
            Arrays.fill(row, view.honest().rows()[0][0] + view.honest().row(1)[0]);
          }
        };
    AttackedRun run = new AttackedRun(_ -> own, "median", space, COHORT, D);
    for (int step = 0; step < 2; step++) {
      float[][] honest = run.draw(step);
      assertEquals(honest.length + 1, copied(run, step, honest));
      assertEquals(honest[0][0] + honest[1][0], run.forged[1].values()[D - 1]);
    }
    assertEquals(1, log.size(), log.toString());
    assertTrue(log.getFirst().contains("reads rows as arrays"), log.getFirst());
  }

  @Test
  final void aCheckedAttackGetsArraysOfItsOwnWhenItAsks() {
    ColludingAttack careless =
        (view, forged) -> {
          float[] row = view.honest().row(0);
          Arrays.fill(row, 3);
          Arrays.stream(forged).forEach(out -> System.arraycopy(row, 0, out, 0, D));
        };
    try (PluginChecks checks = new PluginChecks(_ -> true, _ -> {})) {
      Row[] honest = {space.take(D), space.take(D)};
      Row[] forged = {space.take(D), space.take(D)};
      Cohort cohort = new Cohort(4, 2);
      AdversaryView view =
          Views.of(Proposals.ofRows(0, new int[] {0, 1}, honest), cohort, Defences.average(cohort));
      long before = space.traffic();
      AttackCalls.forge(checks.build(() -> careless), view, forged);
      assertEquals(2 * VECTOR, space.traffic() - before);
      assertEquals(3, forged[1].values()[0]);
      assertArrayEquals(new float[D], honest[0].values());
    }
  }

  @Test
  final void aDefenceThatReadsArraysIsNotBlamedOnTheAttack() {
    AttackedRun run = new AttackedRun("ascent", "gas", space, COHORT, D);
    step(run, 0, run.draw(0));
    assertEquals(1, log.size(), log.toString());
    assertTrue(log.getFirst().startsWith("gas reads rows"), log.getFirst());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"sparse,fence:iqr", "sparse-opt", "adaptive", "bulyan-attack,distinct:true"})
  final void attacksOnArraysAgreeWithTheHeap(String attack) {
    AttackedRun onHeap = new AttackedRun(attack, "bulyan", RowSpace.heap(), COHORT, D);
    AttackedRun onDevice = new AttackedRun(attack, "bulyan", space, COHORT, D);
    step(onHeap, 0, onHeap.draw(0));
    step(onDevice, 0, onHeap.draw(0));
    assertAgree(onHeap, onDevice, attack);
  }

  @Test
  @Tag("gate")
  final void passesTheContractOfEachAttack() {
    List<Class<?>> suites =
        Tier.isFull()
            ? List.of(
                AbsentClassTest.class,
                AntiCgeTest.class,
                AscentTest.class,
                ConstantTest.class,
                DriftTest.class,
                EdgeCaseTest.class,
                EmpireTest.class,
                GoalSearchTest.class,
                HiddenBackdoorTest.class,
                HiddenLabelFlipTest.class,
                HugeTest.class,
                InfTest.class,
                InfluenceAttackTest.class,
                LateAscentTest.class,
                LateResonanceTest.class,
                LittleTest.class,
                MimicTest.class,
                MinMaxTest.class,
                MinSumTest.class,
                NanTest.class,
                OptimalEmpireTest.class,
                OptimalLittleTest.class,
                ResonanceTest.class,
                ReverseTest.class,
                RewindTest.class,
                RopTest.class,
                SavedLabelFlipTest.class,
                SeparationSearchTest.class,
                ShrinkTest.class,
                ShrinkAscentTest.class,
                SignFlipTest.class,
                SumCancelTest.class,
                ZeroTest.class)
            : List.of(LittleTest.class, ResonanceTest.class, RopTest.class);
    SummaryGeneratingListener listener = new SummaryGeneratingListener();
    var request =
        LauncherDiscoveryRequestBuilder.request()
            .selectors(suites.stream().map(DiscoverySelectors::selectClass).toList())
            .filters(EngineFilter.includeEngines("junit-jupiter"))
            .configurationParameter("junit.jupiter.execution.parallel.enabled", "false")
            .build();
    ScopedValue.where(Views.SPACE, space)
        .run(() -> LauncherFactory.create().execute(request, listener));
    assertEquals(
        List.of(),
        listener.getSummary().getFailures().stream()
            .map(failure ->
                failure.getTestIdentifier().getUniqueId() + ": " + failure.getException())
            .toList());
    assertTrue(listener.getSummary().getTestsSucceededCount() > 5L * suites.size());
  }
}
