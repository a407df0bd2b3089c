package dev.garrison.spark;

import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apache.spark.sql.Dataset;
import org.apache.spark.sql.execution.FileRelation;
import org.apache.spark.sql.execution.datasources.LogicalRelation;
import scala.runtime.BoxedUnit;

/** Finds the files behind Spark's table that a run on the driver could replace. */
final class TableFiles {
  private TableFiles() {}

  static List<Path> onDriver(Dataset<?> table) {
    List<String> addresses = new ArrayList<>(List.of(table.inputFiles()));
    // A cached table names no files, but its plan before optimizing does
    table
        .queryExecution()
        .analyzed()
        .foreach(node -> {
          if (node instanceof LogicalRelation read
              && read.relation() instanceof FileRelation files) {
            addresses.addAll(List.of(files.inputFiles()));
          }
          return BoxedUnit.UNIT;
        });
    return addresses.stream()
        .filter(address -> address.startsWith("file:"))
        .distinct()
        .map(address -> Path.of(URI.create(address).getPath()))
        .toList();
  }
}
