package dev.garrison.experiments.formats;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Streams;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.stream.Stream;

/**
 * A kind of data that users bring, with what it can do. The implementations are listed in {@code
 * META-INF/services}, since they depend on the packages that ask for them.
 */
public interface DataFormat {
  /** The format that an experiment reads; empty if it has its own data. */
  static Optional<DataFormat> named(String experiment) {
    return all().filter(format -> format.experiment().equals(experiment)).findFirst();
  }

  /** The first format that recognizes a path. Each path has one, whether or not it exists. */
  static DataFormat of(Path path) {
    return all().filter(format -> format.recognizes(path)).findFirst().orElseThrow();
  }

  private static Stream<DataFormat> all() {
    return Streams.stream(ServiceLoader.load(DataFormat.class, DataFormat.class.getClassLoader()));
  }

  /** The name of the experiment that reads it. */
  String experiment();

  /** That experiment's argument for the file or folder. */
  default String placeArgument() {
    return "file";
  }

  /** Whether a path that no earlier format has claimed is of this one. */
  boolean recognizes(Path path);

  /** Whether it has named columns, which labels, mappings, summaries and privacy units need. */
  default boolean hasColumns() {
    return false;
  }

  /** The arguments that the short form adds, unless they are among the given ones. */
  default ImmutableMap<String, String> shortFormArguments(Map<String, String> given) {
    return ImmutableMap.of();
  }
}
