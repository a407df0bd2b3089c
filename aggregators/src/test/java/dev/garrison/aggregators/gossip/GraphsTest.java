package dev.garrison.aggregators.gossip;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import dev.garrison.aggregators.Indices;
import dev.garrison.aggregators.algorithms.SymmetricEigen;
import dev.garrison.aggregators.gossip.graphs.Dumbbell;
import dev.garrison.aggregators.gossip.graphs.MaliciousRing;
import dev.garrison.core.Bindings;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.Seed;
import dev.garrison.core.UserException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class GraphsTest {
  private static final PluginRegistry REGISTRY =
      PluginRegistry.load(List.of(Topology.KIND), List.of());

  @AfterAll
  static void close() {
    REGISTRY.close();
  }

  private static PeerGraph graph(String spec, int nodes, long seed) {
    return REGISTRY
        .create(Topology.KIND, PluginSpec.parse(spec), Bindings.none())
        .connect(nodes, new Seed(seed));
  }

  private static double[] eigenvalues(double[][] matrix) {
    SymmetricEigen solved = new SymmetricEigen(matrix);
    return IntStream.range(0, matrix.length).mapToDouble(solved::value).sorted().toArray();
  }

  /** The second least and the greatest eigenvalue of the Laplacian, and the gap of the weights. */
  @ParameterizedTest
  @CsvSource({
    "ring, 5, 1.381966, 3.618034, 0.460655",
    "ring, 8, 0.585786, 4, 0.195262",
    "double-ring, 8, 2.585786, 6, 0.517157",
    "complete, 7, 7, 7, 1",
    "'edges,list:0-2/2-4/4-1/1-3/3-0', 5, 1.381966, 3.618034, 0.460655",
    "star, 10, 1, 10, 0.1",
    "'torus,rows:4', 16, 2, 8, 0.4",
    "dumbbell, 20, 0.169048, 11.830952, 0.015368",
    "'two-worlds,between:8', 26, 16, 24.907042, 0.761905",
    "'two-worlds,between:6', 16, 12, 15.847759, 0.857143",
    "octopus, 12, NaN, NaN, 0.119675"
  })
  void hasTheSpectrumWorkedOutElsewhere(
      String spec, int nodes, double second, double greatest, double gap) {
    PeerGraph graph = graph(spec, nodes, 1);
    double[][] laplacian = new double[nodes][nodes];
    double[][] weights = new double[nodes][nodes];
    EdgeWeights metropolis = new EdgeWeights(graph, EdgeWeights.Kind.METROPOLIS, false);
    for (int i = 0; i < nodes; i++) {
      laplacian[i][i] = graph.degree(i);
      weights[i][i] = metropolis.of(i, i);
      for (int j : graph.neighbours().get(i).asList()) {
        laplacian[i][j] = -1;
        weights[i][j] = metropolis.of(i, j);
      }
      assertEquals(1, Arrays.stream(weights[i]).sum(), 1e-12);
    }
    if (!Double.isNaN(second)) {
      double[] values = eigenvalues(laplacian);
      assertEquals(second, values[1], 1e-6);
      assertEquals(greatest, values[nodes - 1], 1e-6);
    }
    double[] values = eigenvalues(weights);
    double modulus = Math.max(Math.abs(values[0]), Math.abs(values[nodes - 2]));
    assertEquals(gap, 1 - modulus, 1e-6);
  }

  @Test
  void aNodeOfACastleKnowsAllButOne() {
    PeerGraph castle = graph("two-castle", 12, 1);
    IntStream.range(0, 12).forEach(node -> assertEquals(10, castle.degree(node)));
  }

  @Test
  void randomGraphsAreThoseOfTheirSeed() {
    for (String spec : List.of("erdos-renyi,p:0.4", "random-regular,degree:3")) {
      assertEquals(graph(spec, 12, 5), graph(spec, 12, 5));
      assertNotEquals(graph(spec, 12, 5), graph(spec, 12, 6));
    }
    PeerGraph regular = graph("random-regular,degree:5", 30, 2);
    IntStream.range(0, 30).forEach(node -> assertEquals(5, regular.degree(node)));
  }

  @Test
  void numbersThatDoNotWorkAreRefused() {
    for (String spec :
        List.of("torus,rows:4", "random-regular,degree:3", "two-castle", "octopus")) {
      assertThrows(IllegalArgumentException.class, () -> graph(spec, 13, 1), spec);
    }
    assertTrue(
        assertThrows(IllegalArgumentException.class, () -> graph("erdos-renyi,p:0.001", 20, 1))
            .getMessage()
            .contains("is connected; take more edges"));
  }

  @Test
  void aGraphIsWhole() {
    assertThrows(IllegalArgumentException.class, () -> PeerGraph.of(4, List.of(new int[] {0, 1})));
    assertThrows(
        IllegalArgumentException.class,
        () -> new PeerGraph(ImmutableList.of(Indices.of(1), Indices.of())));
    BitSet ends = new BitSet();
    ends.set(0);
    ends.set(2);
    assertEquals(
        "the honest part is not connected: there is no way from {0} to {2}; take one with"
            + " more edges, or another --seed if it is drawn",
        assertThrows(
                IllegalArgumentException.class,
                () -> graph("ring", 4, 1).refuseParts(ends, "the honest part"))
            .getMessage());
  }

  @ParameterizedTest
  @ValueSource(strings = {"double-ring", "random"})
  void theGraphsOfTheEclProgramsAreThere(String name) {
    PeerGraph graph = graph("file,path:../examples/ecl/" + name + ".json", 8, 1);
    assertEquals(8, graph.slots().size());
    if (name.equals("double-ring")) {
      assertEquals(graph(name, 8, 1).neighbours(), graph.neighbours());
    }
  }

  @Test
  void aGraphMayComeFromAFile(@TempDir Path folder) throws IOException {
    Path file = folder.resolve("node_list.json");
    String text =
        """
        {"nodes": {
          "a": {"device": "cuda", "round": 8, "edges": {"b": 4, "c": 0}},
          "b": {"round": 8, "edges": {"a": 0}},
          "c": {"round": 8, "edges": {"a": 7}}}}
        """;
    Files.writeString(file, text);
    PeerGraph own = graph("file,path:" + file, 3, 1);
    assertEquals(graph("star", 3, 1).neighbours(), own.neighbours());
    assertEquals(List.of(Indices.of(4, 0), Indices.of(0), Indices.of(7)), own.slots());

    assertRefused(file, text, "it has 3 nodes, and --nb-workers says 4", 4);
    assertRefused(file, text.replace("\"a\": 7", ""), "a has the neighbour c, which does not", 3);
    assertRefused(file, text.replace("\"b\": 4", "\"d\": 4"), "got \"d\"", 3);
    assertRefused(file, text.replace("7", "8"), "expected a slot below round, 8, got 8", 3);
    assertRefused(file, "{a: {edges: {}}}", "the key \"nodes\" is missing (line 1, column 1)", 2);
    assertRefused(
        file,
        "{nodes: {a: {edges: {b: 0}},\nb: {}}}",
        "nodes.b: the key \"edges\" is missing (line 2, column 1)",
        2);
    assertRefused(
        file,
        "{nodes: {a: {edges: {b: 0.9}}, b: {edges: {a: 0.9}}}}",
        "nodes.a.edges.b: expected an integer, got 0.9 (line 1, column 22); the number is the local step of the exchange, not a weight",
        2);
    assertRefused(file, "[]", "expected {\"nodes\"", 3);
  }

  @Test
  void aFileMayListTheNeighbours(@TempDir Path folder) throws IOException {
    String text = "{nodes: {a: {edges: [c, b]}, b: {edges: [a]}, c: {edges: [a]}}}";
    Path file = Files.writeString(folder.resolve("node_list.json"), text);
    assertEquals(new PeerGraph(graph("star", 3, 1).neighbours()), graph("file,path:" + file, 3, 1));

    assertRefused(file, text.replace("c, b", "c"), "b has the neighbour a, which does not", 3);
    assertRefused(file, text.replace("c, b", "c, d"), "got \"d\"", 3);
    assertRefused(file, text.replace("c, b", "c, b, c"), "each neighbour only once", 3);
    assertRefused(file, text.replace("[a]", "{a: 0}"), "expected a list, as a has", 3);
  }

  private static void assertRefused(Path file, String text, String expected, int nodes)
      throws IOException {
    Files.writeString(file, text);
    String message =
        assertThrows(UserException.class, () -> graph("file,path:" + file, nodes, 1)).getMessage();
    assertTrue(message.startsWith(file + ": ") && message.contains(expected), message);
  }

  @Test
  void lazyNodesKeepHalf() {
    PeerGraph ring = graph("ring", 5, 1);
    EdgeWeights lazy = new EdgeWeights(ring, EdgeWeights.Kind.UNIFORM, true);
    assertEquals(0.6, lazy.of(0, 0), 1e-12);
    assertEquals(0.2, lazy.of(0, 1), 1e-12);
  }

  @Test
  void theMaliciousRingAndTheDumbbellHaveThePublishedWeights() {
    EdgeWeights ring =
        new EdgeWeights(
            new MaliciousRing(5).connect(16, new Seed(1)), EdgeWeights.Kind.METROPOLIS, true);
    assertArrayEquals(
        new double[] {6 / 11.0, 1 / 11.0, 6 / 55.0},
        new double[] {ring.of(0, 0), ring.of(0, 1), ring.of(2, 3)},
        1e-12);
    assertEquals(
        1 / 11.0,
        new EdgeWeights(new Dumbbell().connect(20, new Seed(1)), EdgeWeights.Kind.CONSTANT, false)
            .of(3, 4));
  }

  @ParameterizedTest
  @CsvSource({
    "0-1/2, expected edges like",
    "0-1/1-5, is for 6 nodes",
    "0-2, not connected",
    "0-1/1-2/2-2, other nodes"
  })
  void aWrongListOfEdgesIsNamed(String list, String reason) {
    String message =
        assertThrows(RuntimeException.class, () -> graph("edges,list:" + list, 3, 1)).getMessage();
    assertTrue(message.contains(reason), message);
  }
}
