package dev.garrison.spark;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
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
    List<byte[]> texts =
        new Random(1)
            .ints(500, 0, different)
            .mapToObj(k -> ("cell " + k).getBytes(StandardCharsets.UTF_8))
            .toList();
    Map<ByteBuffer, Long> counts = new HashMap<>();
    List<byte[]> expected =
        texts.stream()
            .map(text ->
                ShardRow.of(
                    ByteBuffer.wrap(text), counts.merge(ByteBuffer.wrap(text), 1L, Long::sum) - 1))
            .sorted(ShardRow.ORDER)
            .toList();

    List<byte[]> firsts =
        texts.stream()
            .map(text -> ShardRow.of(ByteBuffer.wrap(text), 0))
            .sorted(ShardRow.ORDER)
            .toList();
    List<byte[]> copies = new ArrayList<>();
    HashedRows.furtherCopies(firsts.iterator()).forEachRemaining(copies::add);
    List<byte[]> merged = new ArrayList<>();
    new HashedRows.Merge(firsts.iterator(), copies.stream().sorted(ShardRow.ORDER).iterator())
        .forEachRemaining(merged::add);
    assertArrayEquals(expected.toArray(), merged.toArray());
  }
}
