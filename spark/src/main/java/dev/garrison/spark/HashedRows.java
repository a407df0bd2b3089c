package dev.garrison.spark;

import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.Spliterators;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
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
record HashedRows(JavaRDD<String> firsts, JavaRDD<String> copies) {
  /** Spark takes Kryo for an RDD that it knows to hold strings, and else Java's slow streams. */
  private static final ClassTag<String> STRING = ClassTag$.MODULE$.apply(String.class);

  static HashedRows of(JavaRDD<String> texts, int workers, StorageLevel level) {
    JavaRDD<String> firsts = sorted(texts.map(text -> ShardRow.of(text, 0)), workers);
    JavaRDD<String> copies = sorted(firsts.mapPartitions(HashedRows::furtherCopies), workers);
    return new HashedRows(firsts.persist(level), copies.persist(level));
  }

  JavaRDD<String> all() {
    return firsts.zipPartitions(copies, Merge::new);
  }

  void release() {
    if (!firsts.context().isStopped()) {
      List.of(firsts, copies).forEach(rows -> rows.unpersist(false));
    }
  }

  static JavaRDD<String> sorted(JavaRDD<String> rows, int partitions) {
    return JavaPairRDD.fromRDD(rows.mapToPair(row -> new Tuple2<>(row, "")).rdd(), STRING, STRING)
        .repartitionAndSortWithinPartitions(new ShardRow.ByWorker(partitions))
        .keys();
  }

  static Iterator<String> furtherCopies(Iterator<String> sorted) {
    Repeats repeats = new Repeats();
    return stream(sorted).map(repeats::copyOf).filter(Objects::nonNull).iterator();
  }

  private static Stream<String> stream(Iterator<String> rows) {
    return StreamSupport.stream(Spliterators.spliteratorUnknownSize(rows, 0), false);
  }

  /** Numbers the equal rows that follow each other. */
  private static final class Repeats {
    private String previous;
    private long copy;

    /** Null for the first of them. */
    String copyOf(String row) {
      copy = row.equals(previous) ? copy + 1 : 0;
      previous = row;
      return copy == 0 ? null : ShardRow.of(ShardRow.withoutHash(row), copy);
    }
  }

  /** Two sorted sequences as one, with each of the first one's rows once. */
  static final class Merge implements Iterator<String> {
    private final Iterator<String> firsts;
    private final Iterator<String> copies;
    private String first;
    private String copy;

    Merge(Iterator<String> firsts, Iterator<String> copies) {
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
    public String next() {
      if (!hasNext()) {
        throw new NoSuchElementException();
      }
      boolean isCopy = first == null || (copy != null && copy.compareTo(first) < 0);
      String row = isCopy ? copy : first;
      if (isCopy) {
        copy = take(copies);
      } else {
        while (row.equals(first)) {
          first = take(firsts);
        }
      }
      return row;
    }

    private static String take(Iterator<String> rows) {
      return rows.hasNext() ? rows.next() : null;
    }
  }
}
