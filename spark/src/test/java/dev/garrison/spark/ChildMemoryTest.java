package dev.garrison.spark;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ChildMemoryTest {
  @ParameterizedTest
  @CsvSource({"local,", "yarn, -XX:MaxRAM=3072m"})
  void tasksShareTheOverheadOfAContainer(String master, String option) {
    Map<String, String> conf =
        Map.of(
            "spark.master",
            master,
            "spark.executor.memoryOverhead",
            "6144",
            "spark.executor.cores",
            "4",
            "spark.task.cpus",
            "2");
    assertEquals(
        Optional.ofNullable(option),
        Child.memoryOption(conf::getOrDefault, key -> Long.parseLong(conf.get(key))));
  }
}
