package dev.garrison.aggregators.gossip;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.primitives.Doubles;
import com.google.common.primitives.Floats;
import dev.garrison.aggregators.Aggregator;
import dev.garrison.core.Bindings;
import dev.garrison.core.PluginDescription;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.Seed;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Against numbers from an independent simulation in double precision, and hand-made ones. */
class MixingRulesTest {
  private static final PluginRegistry REGISTRY =
      PluginRegistry.load(List.of(PeerAlgorithm.KIND, Aggregator.KIND), List.of());

  @AfterAll
  static void close() {
    REGISTRY.close();
  }

  private static MixingRule rule(String spec) {
    return (MixingRule)
        REGISTRY.create(
            PeerAlgorithm.KIND,
            PluginSpec.parse(spec),
            Bindings.none().with(PluginRegistry.class, REGISTRY).with(Seed.class, new Seed(1)));
  }

  private static float[] mix(String spec, int b, double[] weights, float[] own, float[]... seen) {
    float[] out = new float[own.length];
    int[] ids = IntStream.rangeClosed(1, seen.length).toArray();
    rule(spec).mix(new Neighbourhood(0, 0, own, ids, seen, weights, b), out);
    return out;
  }

  private static double[] equal(int count) {
    double[] weights = new double[count];
    Arrays.fill(weights, 1.0 / (count + 1));
    return weights;
  }

  /** Nodes of different degree, with a common lie and a value whose offsets overflow a float. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "gossip",
        "gts",
        "cs-plus",
        "ss-clip",
        "ss-clip,tau:3",
        "nna",
        "monna",
        "ios",
        "faba",
        "rfa"
      })
  void allNodesTogetherGetTheBitsOfEachAlone(String spec) {
    int d = 5003;
    SplittableRandom random = new SplittableRandom(7);
    float[][] rows = new float[9][d];
    for (int i = 0; i < rows.length; i++) {
      for (int k = 0; k < d; k++) {
        rows[i][k] = (float) ((1 + i % 4) * random.nextDouble());
      }
    }
    rows[2][3000] = -3e38f;
    rows[6][3000] = 3e38f;
    rows[8] = rows[7];
    IntFunction<Neighbourhood> heard =
        node -> {
          int[] ids = IntStream.range(node / 2, rows.length).filter(id -> id != node).toArray();
          float[][] messages = IntStream.of(ids).mapToObj(id -> rows[id]).toArray(float[][]::new);
          return new Neighbourhood(node, 4, rows[node], ids, messages, equal(ids.length), 2);
        };
    float[][] alone = new float[7][d];
    for (int node = 0; node < alone.length; node++) {
      rule(spec).mix(heard.apply(node), alone[node]);
    }
    float[][] together = new float[alone.length][d];

    rule(spec).mixAll(IntStream.range(0, alone.length).mapToObj(heard).toList(), List.of(together));

    assertArrayEquals(alone, together);
    rule(spec).mixAll(List.of(), List.of());
  }

  /** The offset of 6e38 is no float; the mean of the three is. */
  @Test
  void anOffsetThatOverflowsIsComputedInDouble() {
    float[] out =
        mix("gossip", 0, equal(2), new float[] {-3e38f}, new float[][] {{3e38f}, {3e38f}});
    assertEquals(1e38f, out[0], Math.ulp(1e38f));
  }

  @Test
  void aRuleThatGivesTooFewSharesIsRefused() {
    WeightingRule rule = seen -> new double[0];
    Neighbourhood seen =
        new Neighbourhood(0, 0, new float[1], new int[] {1}, new float[1][1], equal(1), 0);
    assertThrows(IllegalArgumentException.class, () -> rule.mix(seen, new float[1]));
  }

  /** Own value 0, neighbours 1, 2, 4 and 10, all of weight 1/5. */
  @ParameterizedTest
  @CsvSource({
    "gossip, 3.4, 3.4, 3.4",
    "gts, 3.4, 1.4, 0.6",
    "cs-plus, 3.4, 1.4, 0",
    "ss-clip, 3.4, 2.316515, 1.148683",
    "nna, 3.4, 1.75, 1",
    "ios, 3.4, 1.75, 1",
    "trim, 3.4, 2, 0",
    "lower-median, 2, 2, 2",
    "'trim,pooled:true', 3.4, 2.333333, 2",
    "'robust,rule:median', 2, 2, 2"
  })
  void onALine(String spec, float none, float one, float two) {
    float[][] seen = {{1}, {2}, {4}, {10}};
    float[] own = {0};
    assertEquals(none, mix(spec, 0, equal(4), own, seen)[0], 1e-6);
    assertEquals(one, mix(spec, 1, equal(4), own, seen)[0], 1e-6);
    if (!spec.equals("trim")) {
      assertEquals(two, mix(spec, 2, equal(4), own, seen)[0], 1e-6);
    }
  }

  /** The same values; own weight 0.4, then 0.1, 0.2, 0.1 and 0.2. */
  @ParameterizedTest
  @CsvSource({"gts, 0.9", "cs-plus, 0.6", "ss-clip, 1.560660", "ios, 1.125"})
  void withDifferentWeights(String spec, float expected) {
    double[] weights = {.1, .2, .1, .2};
    float[] out = mix(spec, 1, weights, new float[] {0}, new float[][] {{1}, {2}, {4}, {10}});
    assertEquals(expected, out[0], 1e-6);
  }

  @ParameterizedTest
  @CsvSource({
    "gts, 1, -0.6, 2.6",
    "rfa, 1, 0.183290, 1.098976",
    "gts, 2, 0.6, 1",
    "cs-plus, 1, 1, 1.8",
    "cs-plus, 2, 0, 0",
    "ss-clip, 1, 1.644994, 2.6",
    "ss-clip, 2, 0.721110, 1.353776",
    "nna, 1, -0.75, 3.25",
    "nna, 2, 1, 1.666667",
    "ios, 1, -0.75, 3.25",
    "ios, 2, 1, 1.666667",
    "'ss-clip,tau:1', 1, 0.2, 0.52",
    "'ss-clip,tau:5', 1, 1, 1.8",
    "'ss-clip,tau:100', 1, 19.4, 2.6"
  })
  void inThePlane(String spec, int b, float x, float y) {
    float[][] seen = {{3, 4}, {-6, 8}, {0, 1}, {100, 0}};
    assertArrayEquals(new float[] {x, y}, mix(spec, b, equal(4), new float[] {0, 0}, seen), 1e-5f);
  }

  /** Own loss 0.5; those of 1 and 2 are 0.6 and 0.4. */
  @ParameterizedTest
  @CsvSource({"0.5, 1", "0.25, 0.5"})
  void moziTakesWhatIsNoWorse(double rho, float expected) {
    LossMethod mozi =
        (LossMethod)
            REGISTRY.create(
                PeerAlgorithm.KIND, PluginSpec.parse("mozi,rho:" + rho), Bindings.none());
    float[][] rows = {{1}, {2}, {4}, {10}};
    Neighbourhood seen =
        new Neighbourhood(0, 0, new float[] {0}, new int[] {1, 2, 3, 4}, rows, equal(4), 1);
    int[] candidates = mozi.candidates(seen);
    double[] all = {.6, .4, .3, .1};
    float[] out = new float[1];
    mozi.mix(
        seen, .5, candidates, Arrays.stream(candidates).mapToDouble(k -> all[k]).toArray(), out);
    assertEquals(expected, out[0], 1e-6);
  }

  /** It hears three of four, and takes the two nearest. */
  @Test
  void monnaTakesTheNearestOfTheFirst() {
    float out =
        mix("monna", 1, equal(4), new float[] {0}, new float[][] {{1}, {5}, {-.5f}, {-.5f}})[0];
    assertTrue(Math.abs(out - 1 / 6.0) < 1e-6 || Math.abs(out + 1 / 3.0) < 1e-6, "" + out);
  }

  /** The liar's −1 is nearest. With it a node gets (0 − 1 + 4) / 3, and without (0 + 4 + 4) / 3. */
  @ParameterizedTest
  @CsvSource({"all, false", "sampled, true"})
  void monnaMissesALiarOnlyIfItsReachIsSampled(String reach, boolean misses) {
    MixingRule monna = rule("monna,reach:" + reach);
    float[][] heard = {{4}, {4}, {-1}, {4}};
    Set<Integer> sums = new HashSet<>();
    float[] out = new float[1];
    for (int round = 0; round < 50; round++) {
      monna.mix(
          new Neighbourhood(0, round, new float[1], new int[] {1, 2, 7, 9}, heard, equal(4), 1)
              .rushing(id -> id == 7),
          out);
      sums.add(Math.round(3 * out[0]));
    }
    assertEquals(misses ? Set.of(3, 8) : Set.of(3), sums);
  }

  @Test
  void learnExchangesGradientsEverMoreOften() {
    AgreementMethod learn =
        (AgreementMethod)
            REGISTRY.create(
                PeerAlgorithm.KIND,
                PluginSpec.of("learn"),
                Bindings.none().with(PluginRegistry.class, REGISTRY).with(Seed.class, new Seed(1)));
    assertEquals(
        List.of(0, 1, 2, 2, 3, 7, 10),
        Stream.of(0, 1, 2, 3, 4, 99, 1000).map(learn::agreements).toList());
  }

  static Stream<String> rules() {
    return REGISTRY.list(PeerAlgorithm.KIND).stream()
        .filter(plugin -> MixingRule.class.isAssignableFrom(plugin.type()))
        .map(PluginDescription::name);
  }

  @ParameterizedTest
  @MethodSource("rules")
  void equalModelsStay(String spec) {
    float[] row = {0.1f, -3, 1e-20f};
    assertArrayEquals(row, mix(spec, 1, equal(3), row, row.clone(), row.clone(), row.clone()));
  }

  /** Without Byzantine neighbours, these are gossip. */
  @ParameterizedTest
  @CsvSource({"gts", "cs-plus", "ss-clip", "ios"})
  void isGossipWhereNobodyLies(String spec) {
    double[] weights = {.1, .25, .3};
    float[] own = {1, -2};
    float[][] seen = {{3, 4}, {-6, 8}, {0, 1}};
    assertArrayEquals(
        mix("gossip", 0, weights, own, seen), mix(spec, 0, weights, own, seen), 1e-6f);
  }

  @Test
  void nobodyIsHeard() {
    for (String spec : rules().toList()) {
      assertEquals(5, mix(spec, 0, new double[0], new float[] {5})[0], spec);
    }
  }

  @Test
  void theLowerMedianIsAlwaysOneOfTheValues() {
    assertArrayEquals(
        new float[] {1, -2},
        mix("lower-median", 1, equal(3), new float[2], new float[][] {{1, -1}, {2, -2}, {4, -4}}));
  }

  /** The first message is so many times as far as the others, which are close to each other. */
  @ParameterizedTest
  @CsvSource({"1, 0.1", "1, 1e-6", "1e3, 0.1", "1e6, 1e-6", "1e12, 0.1"})
  void rfaIsWeiszfeldsIterationOnTheCoordinates(float far, double nu) {
    SplittableRandom random = new SplittableRandom(14);
    float[][] rows = new float[6][100];
    for (int k = 0; k < rows.length; k++) {
      for (int c = 0; c < rows[k].length; c++) {
        rows[k][c] = (float) (1 + (k == 1 ? far : 0.01) * random.nextGaussian());
      }
    }
    float[][] seen = Arrays.copyOfRange(rows, 1, rows.length);
    for (int iterations : new int[] {1, 2, 8}) {
      assertArrayEquals(
          weiszfeld(rows, iterations, nu),
          mix("rfa,iterations:" + iterations + ",nu:" + nu, 1, equal(5), rows[0], seen),
          1e-5f,
          "seed 14, iterations " + iterations);
    }
  }

  private static float[] weiszfeld(float[][] rows, int iterations, double nu) {
    double[] centre = new double[rows[0].length];
    for (int step = 0; step < iterations; step++) {
      double[] sum = new double[centre.length];
      double total = 0;
      for (float[] row : rows) {
        double squared =
            IntStream.range(0, row.length).mapToDouble(c -> Math.pow(row[c] - centre[c], 2)).sum();
        double weight = 1 / Math.max(nu, Math.sqrt(squared));
        Arrays.setAll(sum, c -> sum[c] + weight * row[c]);
        total += weight;
      }
      for (int c = 0; c < centre.length; c++) {
        centre[c] = sum[c] / total;
      }
    }
    return Floats.toArray(Doubles.asList(centre));
  }

  /** At one of the rows, distances that are inferred from the others' would be mere rounding. */
  @Test
  void rfaFindsAMajorityOfEqualModels() {
    float[] row = {1.3f, -2.1f};
    float[][] seen = {{900, 70}, row.clone(), row.clone(), {-30, 4000}};
    assertArrayEquals(row, mix("rfa,iterations:60,nu:1e-9", 2, equal(4), row, seen), 1e-6f);
  }

  @Test
  void rfaGivesNoWeightToAMessageWhoseDistanceOverflows() {
    float[] own = {1, 2};
    assertArrayEquals(
        mix("rfa", 0, equal(2), own, new float[][] {{3, 4}, {-6, 8}}),
        mix("rfa", 1, equal(3), own, new float[][] {{3, 4}, {-6, 8}, {3e38f, -3e38f}}),
        1e-5f);
  }
}
