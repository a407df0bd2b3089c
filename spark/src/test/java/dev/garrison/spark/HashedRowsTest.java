package dev.garrison.spark;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HashedRowsTest {
  /** Stored runs know their shards by their bytes, so this order is permanent. */
  @ParameterizedTest
  @ValueSource(ints = {1, 7, 300, Integer.MAX_VALUE})
  void eachCopyOfARowIsOnceAtThePlaceOfItsOwnHash(int different) {
    List<String> texts = new Random(1).ints(500, 0, different).mapToObj(k -> "cell " + k).toList();
    Map<String, Long> counts = new HashMap<>();
    List<String> expected =
        texts.stream()
            .map(text -> ShardRow.of(text, counts.merge(text, 1L, Long::sum) - 1))
            .sorted()
            .toList();

    List<String> firsts = texts.stream().map(text -> ShardRow.of(text, 0)).sorted().toList();
    List<String> copies = new ArrayList<>();
    HashedRows.furtherCopies(firsts.iterator()).forEachRemaining(copies::add);
    List<String> merged = new ArrayList<>();
    new HashedRows.Merge(firsts.iterator(), copies.stream().sorted().iterator())
        .forEachRemaining(merged::add);
    assertEquals(expected, merged);
  }
}
