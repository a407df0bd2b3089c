package dev.garrison.aggregators.kernels;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Arrays;
import java.util.BitSet;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class SortingNetworkTest {
  @Test
  void sortsEveryInputOfZerosAndOnes() {
    // Knuth's zero-one principle: then it sorts everything
    for (int n = 1; n <= 17; n++) {
      for (int margin = 0; 2 * margin < n; margin++) {
        int columns = 1 << n;
        int[][] wires = new int[SortingNetwork.padded(n)][Math.max(32, columns)];
        for (int input = 0; input < columns; input++) {
          for (int i = 0; i < n; i++) {
            wires[i][input] = input >> i & 1;
          }
        }
        SortingNetwork.ofRuns(n, margin).sortRuns(wires, n, columns);
        String where = "n=" + n + ", margin=" + margin;
        for (int input = 0; input < columns; input++) {
          int zeros = n - Integer.bitCount(input);
          for (int i = margin; i < n - margin; i++) {
            assertEquals(i < zeros ? 0 : 1, wires[i][input], where);
          }
        }
      }
    }
  }

  @Test
  void sortsLargeNumbersOfWires() {
    SplittableRandom random = new SplittableRandom(1);
    for (int n : new int[] {13, 20, 33, 64, 100, 257}) {
      int[][] wires = new int[SortingNetwork.padded(n)][64];
      for (int[] wire : wires) {
        Arrays.setAll(wire, k -> random.nextInt(1000));
      }
      int[][] expected = new int[n][64];
      for (int k = 0; k < 64; k++) {
        int column = k;
        int[] sorted = Arrays.stream(wires, 0, n).mapToInt(wire -> wire[column]).sorted().toArray();
        for (int i = 0; i < n; i++) {
          expected[i][k] = sorted[i];
        }
      }
      SortingNetwork.ofRuns(n, 0).sortRuns(wires, n, 64);
      assertArrayEquals(expected, Arrays.copyOf(wires, n), "seed 1, n=" + n);
    }
  }

  @Test
  void leavesOutWhatTheMiddleDoesNotNeed() {
    assertEquals(63, new SortingNetwork(16, 0).size(), "as Knuth counts");
    for (int n = 8; n <= 40; n++) {
      assertTrue(
          new SortingNetwork(n, (n - 1) / 2).size() < new SortingNetwork(n, 0).size(), "n=" + n);
    }
  }

  @Test
  void carriesTagsAlong() {
    SplittableRandom random = new SplittableRandom(2);
    for (int n : new int[] {1, 2, 13, 40}) {
      int[][] wires = new int[n][64];
      int[][] tags = new int[n][64];
      for (int i = 0; i < n; i++) {
        for (int k = 0; k < 64; k++) {
          wires[i][k] = random.nextInt(10) - 5;
          // Tells the value, and the wire it began at
          tags[i][k] = 1000 * wires[i][k] + i;
        }
      }
      new SortingNetwork(n, 0).sort(wires, tags, 64);
      for (int k = 0; k < 64; k++) {
        BitSet seen = new BitSet();
        for (int i = 0; i < n; i++) {
          assertTrue(i == 0 || wires[i - 1][k] <= wires[i][k]);
          seen.set(tags[i][k] - 1000 * wires[i][k]);
        }
        assertEquals(n, seen.cardinality());
        assertEquals(n, seen.length());
      }
    }
  }
}
