package dev.garrison.spark;

import java.io.IOException;
import java.io.Serializable;
import java.util.List;
import java.util.Optional;
import org.apache.spark.Partitioner;
import org.apache.spark.api.java.JavaRDD;
import org.apache.spark.rdd.PartitionPruningRDD;
import scala.Function1;

/**
 * One of Spark's tables as a shard for each worker, until it is closed.
 *
 * @param stored all rows, on the executors' disks
 * @param shards a sorted partition of {@link ShardRow}s for each worker
 * @param packing empty if a hash deals the rows out
 * @param here the driver's folder, with the manifest and the rows that are held out
 * @param schema its JSON
 * @param dataset the value of the runner's {@code --dataset}
 * @param warnings about the table's query and files
 */
record SparkTable(
    Columns columns,
    HashedRows stored,
    JavaRDD<byte[]> shards,
    Optional<SourceRanking.Packing> packing,
    ShardFolder here,
    String schema,
    String dataset,
    List<String> warnings)
    implements AutoCloseable {

  /** Returns what gives each row its worker. */
  Partitioner workers() {
    return packing
        .map(SourceRanking.Packing::workers)
        .orElseGet(() -> new ShardRow.ByWorker(shards.getNumPartitions()));
  }

  /** The rows of a node's workers, as one partition. Workers take the nodes in turn. */
  JavaRDD<byte[]> ofNode(int node, int nodes) {
    return shards
        .wrapRDD(
            PartitionPruningRDD.create(
                shards.rdd(),
                (Function1<Object, Object> & Serializable)
                    worker -> (Integer) worker % nodes == node))
        .coalesce(1);
  }

  @Override
  public void close() throws IOException {
    release(stored, here);
  }

  static void release(HashedRows stored, ShardFolder here) throws IOException {
    stored.release();
    here.close();
  }
}
