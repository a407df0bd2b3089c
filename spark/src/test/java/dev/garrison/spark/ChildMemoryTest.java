package dev.garrison.spark;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Optional;
import org.apache.spark.SparkConf;
import org.junit.jupiter.api.Test;

class ChildMemoryTest {
  @Test
  void tasksShareTheOverheadOfAContainer() {
    SparkConf conf =
        new SparkConf(false)
            .set("spark.executor.memoryOverhead", "6g")
            .set("spark.executor.cores", "4")
            .set("spark.task.cpus", "2");
    assertEquals(Optional.empty(), ChildMemory.option(conf.setMaster("local")));
    assertEquals(Optional.of("-XX:MaxRAM=3072m"), ChildMemory.option(conf.setMaster("yarn")));
  }
}
