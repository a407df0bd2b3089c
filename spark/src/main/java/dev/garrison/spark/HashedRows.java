package dev.garrison.spark;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.Spliterators;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.apache.spark.Partitioner;
import org.apache.spark.api.java.JavaPairRDD;
import org.apache.spark.api.java.JavaRDD;
import org.apache.spark.storage.StorageLevel;
import scala.Tuple2;
import scala.reflect.ClassTag;
import scala.reflect.ClassTag$;

/**
 * A table as {@link ShardRow}s on the executors' disks, in a sorted partition for each worker.
 * Every row is shuffled once, under the hash of a first copy. That brings equal rows together, and
 * only their further copies are shuffled again, under hashes of their own.
 *
 * @param firsts every row under the hash of a first copy, so equal rows repeat here
 * @param copies the second and later copies
 */
record HashedRows(JavaRDD<byte[]> firsts, JavaRDD<byte[]> copies) {
  /** Spark takes Kryo for an RDD that it knows to hold bytes, and else Java's slow streams. */
  private static final ClassTag<byte[]> BYTES = ClassTag$.MODULE$.apply(byte[].class);

  static HashedRows of(JavaRDD<byte[]> encoded, int workers, StorageLevel level) {
    Partitioner byWorker = new ShardRow.ByWorker(workers);
    JavaRDD<byte[]> firsts =
        sorted(encoded.map(cells -> ShardRow.of(ByteBuffer.wrap(cells), 0)), byWorker);
    JavaRDD<byte[]> copies = sorted(firsts.mapPartitions(HashedRows::furtherCopies), byWorker);
    return new HashedRows(firsts.persist(level), copies.persist(level));
  }

  JavaRDD<byte[]> all() {
    return firsts.zipPartitions(copies, Merge::new);
  }

  void release() {
    if (!firsts.context().isStopped()) {
      List.of(firsts, copies).forEach(rows -> rows.unpersist(false));
    }
  }

  static JavaRDD<byte[]> sorted(JavaRDD<byte[]> rows, Partitioner partitions) {
    return JavaPairRDD.fromRDD(
            rows.mapToPair(row -> new Tuple2<>(row, new byte[0])).rdd(), BYTES, BYTES)
        .repartitionAndSortWithinPartitions(partitions, ShardRow.ORDER)
        .keys();
  }

  static Iterator<byte[]> furtherCopies(Iterator<byte[]> sorted) {
    Repeats repeats = new Repeats();
    return stream(sorted).map(repeats::copyOf).filter(Objects::nonNull).iterator();
  }

  private static Stream<byte[]> stream(Iterator<byte[]> rows) {
    return StreamSupport.stream(Spliterators.spliteratorUnknownSize(rows, 0), false);
  }

  /** Numbers the equal rows that follow each other. */
  private static final class Repeats {
    private byte[] previous;
    private long copy;

    /** Null for the first of them. */
    byte[] copyOf(byte[] row) {
      copy = Arrays.equals(row, previous) ? copy + 1 : 0;
      previous = row;
      return copy == 0 ? null : ShardRow.of(ShardRow.cells(row), copy);
    }
  }

  /** Two sorted sequences as one, with each of the first one's rows once. */
  static final class Merge implements Iterator<byte[]> {
    private final Iterator<byte[]> firsts;
    private final Iterator<byte[]> copies;
    private byte[] first;
    private byte[] copy;

    Merge(Iterator<byte[]> firsts, Iterator<byte[]> copies) {
      this.firsts = firsts;
      this.copies = copies;
      first = take(firsts);
      copy = take(copies);
    }

    @Override
    public boolean hasNext() {
      return first != null || copy != null;
    }

    @Override
    public byte[] next() {
      if (!hasNext()) {
        throw new NoSuchElementException();
      }
      boolean isCopy = first == null || (copy != null && ShardRow.ORDER.compare(copy, first) < 0);
      byte[] row = isCopy ? copy : first;
      if (isCopy) {
        copy = take(copies);
      } else {
        while (Arrays.equals(row, first)) {
          first = take(firsts);
        }
      }
      return row;
    }

    private static byte[] take(Iterator<byte[]> rows) {
      return rows.hasNext() ? rows.next() : null;
    }
  }
}
