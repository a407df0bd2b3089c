package dev.garrison.aggregators.redundancy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.garrison.aggregators.Indices;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class BatchAssignmentTest {
  private record Case(BatchAssignment assignment, int workers, int count, int perWorker) {}

  static List<Case> cases() {
    return List.of(
        new Case(new Distinct(), 7, 7, 1),
        new Case(new Groups(3), 15, 5, 1),
        new Case(new Groups(5), 45, 9, 1),
        new Case(new Mols(3), 12, 16, 4),
        new Case(new Mols(3), 15, 25, 5),
        new Case(new Mols(3), 24, 64, 8),
        new Case(new Mols(3), 27, 81, 9),
        new Case(new Mols(5), 35, 49, 7),
        new Case(new Ramanujan(1, 3), 15, 25, 5),
        new Case(new Ramanujan(2, 5), 25, 25, 5),
        new Case(new Ramanujan(2, 10), 25, 50, 10),
        new Case(new Subset(3), 7, 35, 15));
  }

  @ParameterizedTest
  @MethodSource("cases")
  void everyBatchHasAsManyCopiesByDifferentWorkers(Case now) {
    Copies copies = now.assignment().copies(now.workers());
    assertEquals(now.workers(), copies.workers());
    assertEquals(now.count(), copies.count());
    assertEquals(now.perWorker(), copies.perWorker());
    int[] seen = new int[copies.count()];
    for (Indices own : copies.batches()) {
      assertEquals(now.perWorker(), new HashSet<>(own.asList()).size());
      assertEquals(own.stream().sorted().boxed().toList(), own.asList());
      own.forEach(batch -> seen[batch]++);
    }
    assertEquals(Set.of(copies.replication()), new HashSet<>(Arrays.stream(seen).boxed().toList()));
    int[] bySender = new int[copies.count()];
    IntStream.range(0, copies.senders()).forEach(sender -> bySender[copies.batch(sender)]++);
    assertEquals(Arrays.toString(seen), Arrays.toString(bySender));
  }

  private static String batches(Copies copies, int worker) {
    return copies.batches().get(worker).asList().toString();
  }

  @Test
  void latinSquaresAreThePublishedOnes() {
    Copies copies = new Mols(3).copies(15);
    assertEquals("[0, 9, 13, 17, 21]", batches(copies, 0));
    assertEquals("[1, 5, 14, 18, 22]", batches(copies, 1));
    assertEquals("[4, 8, 12, 16, 20]", batches(copies, 4));
    assertEquals("[0, 8, 11, 19, 22]", batches(copies, 5));
    assertEquals("[4, 6, 13, 15, 22]", batches(copies, 14));
    Copies small = new Mols(3).copies(12);
    assertEquals("[0, 5, 10, 15]", batches(small, 0));
    assertEquals("[0, 6, 11, 13]", batches(small, 4));
    assertEquals("[0, 7, 9, 14]", batches(small, 8));
  }

  @Test
  void workersOfOneSquareShareNothingAndOthersOneBatch() {
    for (int workers : new int[] {12, 15, 24, 27}) {
      Copies copies = new Mols(3).copies(workers);
      int side = workers / 3;
      for (int a = 0; a < workers; a++) {
        for (int b = a + 1; b < workers; b++) {
          Set<Integer> shared = new HashSet<>(copies.batches().get(a).asList());
          shared.retainAll(copies.batches().get(b).asList());
          assertEquals(a / side == b / side ? 0 : 1, shared.size(), workers + ": " + a + ", " + b);
        }
      }
    }
  }

  @Test
  void ramanujanGraphsAreThePublishedOnes() {
    Copies copies = new Ramanujan(2, 5).copies(25);
    assertEquals("[0, 5, 10, 15, 20]", batches(copies, 0));
    assertEquals("[0, 9, 13, 17, 21]", batches(copies, 5));
    assertEquals("[4, 5, 11, 17, 23]", batches(copies, 24));
  }

  /** Numbers of batches that q = 1, 2, 3, … colluders own at worst, found by exhaustive search. */
  @Test
  @Tag("gate")
  void worstCasesAreThePublishedOnes() {
    assertWorst(new Groups(3), 15, 0, 1, 1, 2, 2, 3, 3, 4);
    assertWorst(new Mols(3), 15, 0, 1, 3, 5, 8, 12, 14, 17);
    assertWorst(new Ramanujan(1, 3), 15, 0, 1, 3, 5, 8, 12, 14);
    assertWorst(new Ramanujan(2, 5), 25, 0, 0, 1, 1, 2, 4, 5, 7, 9, 12);
    assertWorst(new Ramanujan(2, 3), 9, 0, 1, 3, 5, 6);
    assertWorst(new Mols(3), 12, 0, 1, 3, 5, 8, 12);
    assertWorst(new Subset(3), 5, 0, 3, 7, 10);
    assertWorst(new Cyclic(1, true), 15, 0, 2, 3, 5, 6, 8, 9, 11);
    assertWorst(new Cyclic(2, true), 15, 0, 0, 3, 4, 5, 8, 9, 10);
  }

  private static void assertWorst(BatchAssignment assignment, int workers, int... expected) {
    Copies copies = assignment.copies(workers);
    int[] owned =
        IntStream.rangeClosed(1, expected.length).map(q -> copies.worst().owned(q)).toArray();
    assertEquals(Arrays.toString(expected), Arrays.toString(owned));
    for (int q = 1; q <= expected.length; q++) {
      assertEquals(expected[q - 1], owned(copies, copies.worst().placement(q)), "q = " + q);
    }
  }

  /** How many batches some workers own, counted one by one. */
  private static int owned(Copies copies, Indices workers) {
    int[] seen = new int[copies.count()];
    workers.forEach(worker -> copies.batches().get(worker).forEach(batch -> seen[batch]++));
    return (int) Arrays.stream(seen).filter(some -> some >= copies.majority()).count();
  }

  /** The closed form for groups agrees with the search. */
  @Test
  void theWorstCaseOfGroupsIsThatOfASearch() {
    Copies copies = new Groups(3).copies(12);
    WorstPlacement search = new WorstPlacement(copies.batches());
    for (int q = 0; q <= 12; q++) {
      assertEquals(search.owned(q), copies.worst().owned(q), "q = " + q);
      assertEquals(q, copies.worst().placement(q).length());
      assertEquals(search.owned(q), owned(copies, copies.worst().placement(q)), "q = " + q);
    }
  }

  @Test
  void sizesThatDoNotWorkAreRefusedWithThoseThatDo() {
    assertEquals(
        "groups: needs a multiple of 3 workers, got 10; 9 or 12 would do",
        assertThrows(IllegalArgumentException.class, () -> new Groups(3).copies(10)).getMessage());
    assertEquals(
        "size: expected an odd number, since half of an even one can make a tie; got 4",
        assertThrows(IllegalArgumentException.class, () -> new Groups(4)).getMessage());
    assertEquals(
        "mols: needs replication times a prime power above it, got 20 workers; with 3 copies 12, 15,"
            + " 21, 24, 27, 33, 39, 48 would do",
        assertThrows(IllegalArgumentException.class, () -> new Mols(3).copies(20)).getMessage());
    assertThrows(IllegalArgumentException.class, () -> new Ramanujan(1, 3).copies(12));
    assertThrows(IllegalArgumentException.class, () -> new Subset(3).copies(2));
  }
}
