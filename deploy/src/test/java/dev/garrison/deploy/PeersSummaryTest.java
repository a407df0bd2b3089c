package dev.garrison.deploy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableMap;
import java.util.Map;
import org.junit.jupiter.api.Test;

class PeersSummaryTest {
  @Test
  void oneDegradedNodeDegradesTheDeployment() {
    String fine = "result: step=9 dir=a degraded=b";
    assertFalse(PeersSummary.isDegraded(Map.of(0, fine)));
    assertTrue(PeersSummary.isDegraded(Map.of(0, fine, 1, "result: step=9 degraded=alone dir=c")));
  }

  @Test
  void namesMissedExchangesAndANodeThatEndedAlone() {
    assertEquals(
        """
        node 0: exchanges: missed 30 with node 1
        node 0: result: top1-X-acc=0.6000
        node 1: exchanges: ended alone
        node 1: result: top1-X-acc=0.3000
        node 2: result: top1-X-acc=0.6000
        nodes: accuracy 0.5000 on average, from 0.3000 to 0.6000; 3 of 3 are done; node 1 ended alone
        """,
        PeersSummary.of(
            ImmutableMap.of(
                0, "exchanges: missed 30 with node 1 result: top1-X-acc=0.6000",
                1, "exchanges: ended alone result: top1-X-acc=0.3000",
                2, "result: top1-X-acc=0.6000"),
            3,
            false));
  }
}
