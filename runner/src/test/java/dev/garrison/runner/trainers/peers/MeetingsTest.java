package dev.garrison.runner.trainers.peers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import dev.garrison.aggregators.Indices;
import dev.garrison.aggregators.gossip.PeerGraph;
import dev.garrison.aggregators.gossip.graphs.DoubleRing;
import dev.garrison.core.Seed;
import dev.garrison.core.UserException;
import dev.garrison.runner.config.Paces;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class MeetingsTest {
  private static final PeerGraph GRAPH = new DoubleRing().connect(8, new Seed(1));

  private static List<Integer> met(Meetings meetings, int node, long step) {
    List<Integer> all = new ArrayList<>();
    meetings.after(node, step, all::add);
    return all;
  }

  /** In a round each end begins one exchange per edge, and nobody has three after one step. */
  @Test
  void aPlanSpreadsTheExchanges() {
    Meetings meetings = Meetings.scheduled(GRAPH, 8);
    Map<List<Integer>, Integer> begun = new HashMap<>();
    for (long step = 8; step < 16; step++) {
      int[] busy = new int[8];
      for (int node = 0; node < 8; node++) {
        for (int other : met(meetings, node, step)) {
          begun.merge(List.of(node, other), 1, Integer::sum);
          busy[node]++;
          busy[other]++;
        }
      }
      for (int exchanges : busy) {
        assertTrue(exchanges <= 2, "step " + step);
      }
    }
    assertEquals(32, begun.size());
    assertTrue(begun.values().stream().allMatch(times -> times == 1), begun.toString());
  }

  @Test
  void aFilesOwnSlotsCount() {
    PeerGraph pair =
        new PeerGraph(
            ImmutableList.of(Indices.of(1), Indices.of(0)),
            ImmutableList.of(Indices.of(4), Indices.of(0)));
    Meetings meetings = Meetings.scheduled(pair, 5);
    assertEquals(List.of(1), met(meetings, 0, 9));
    assertEquals(List.of(), met(meetings, 0, 5));
    assertEquals(List.of(0), met(meetings, 1, 5));
    assertTrue(
        assertThrows(UserException.class, () -> Meetings.scheduled(pair, 4))
            .getMessage()
            .contains("a round takes at least 5, got 4"));
  }

  @Test
  void drawnOnesComeAtTheirInterval() {
    Meetings meetings = Meetings.drawn(GRAPH, 8, new Seed(3));
    int all = 0;
    for (long step = 0; step < 4000; step++) {
      for (int other : met(meetings, 2, step)) {
        assertTrue(GRAPH.neighbours().get(2).contains(other));
        all++;
      }
    }
    assertEquals(500, all, 60);
  }

  @Test
  void slowNodesMakeFewerSteps() {
    Paces paces = Paces.read("2=10,0=3", 3);
    assertEquals(33, paces.steps(0, 100));
    assertEquals(100, paces.steps(1, 100));
    assertEquals(10, paces.steps(2, 100));
    for (String wrong : List.of("3=2", "1", "1=0", "x=2")) {
      assertThrows(UserException.class, () -> Paces.read(wrong, 3), wrong);
    }
  }
}
