package dev.garrison.spark;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;
import java.util.function.UnaryOperator;

/**
 * The parts of Garrison that run within Spark's processes. {@link LibraryLoader} connects each
 * method to its namesake in {@code dev.garrison.deploy.spark.SparkLibrary}. Options, schemas and
 * manifests are JSON, and a user's mistake is a {@link Refusal}. Thread-safe.
 */
interface Library {
  /** Writes the archive of an installation, for the executors. */
  void export(Path home, List<Path> jars, Path file) throws IOException;

  /** Checks a command line, and returns its options under their full names. */
  String checkOptions(List<String> args);

  /** Refuses options whose outputs would replace one of these files, or another input. */
  void checkOutputs(String options, List<Path> table);

  /** Returns the runner's command line, given that of rank 0 and its variables. */
  List<String> serverArguments(List<String> args, Map<String, String> variables);

  /**
   * Takes the place of rank 0. Each call of the result answers the nodes, and returns any bytes for
   * the runner's standard input. The result is also {@link java.io.Closeable}.
   */
  Supplier<byte[]> admitNodes(List<String> args, Map<String, String> variables);

  /** Returns whether any option is about the nodes of a cluster. */
  boolean needsNodes(String options);

  /** Returns the share of the rows to hold out for validation. */
  double validationShare(String options, boolean classification);

  /** Returns the arguments of the data of the run that is resumed; none for a new run. */
  Map<String, String> resumedArguments(String options, boolean classification);

  /** Adds the data, and the recommended model, optimizer and length. */
  String completeOptions(String options, boolean classification, String dataset);

  /** Returns the function that decodes {@link Cells}. */
  Function<ByteBuffer, Object[]> decoder();

  /** Returns the function that gives a string as a table's reader sees it. */
  UnaryOperator<String> normalizer();

  /**
   * Learns a schema from a sample. Keys stay out of it, unless the user has named the columns.
   *
   * @param accepted the columns that are right, although they look wrong
   */
  String schema(String data, boolean named, List<String> accepted);

  /** Returns whether a column is named like a person's key. */
  boolean namesPersons(String column);

  /** Returns whether a column's name allows for a person's key or a time. */
  boolean mayGroupRows(String column);

  /** Returns whether a column is named like order_date. */
  boolean namesDates(String column);

  /** Returns the arguments {@code split} and {@code split-by} that the reader chooses, if any. */
  Map<String, String> chosenSplit(String data);

  /** Returns the function that reads a number or a date as a time, or else gives NaN. */
  ToDoubleFunction<String> timeReader(boolean monthFirst);

  /** Returns whether these strings are dates. */
  boolean areDates(List<String> cells);

  /** Returns the test for a word like "total". */
  Predicate<String> totalWords();

  /** Returns whether the sum of some rows proves them to be totals of the rest. */
  boolean addUp(double own, double rest, long rows, long all);

  /** Reads a shard, and returns its manifest. */
  String manifest(String data);

  /** Joins manifests in their order. */
  String merge(List<Path> manifests);

  /** Returns a line for each file that disagrees with the others: its name, a blank, and how. */
  String dissent(String data);

  /** Returns each item's group, so that the groups have about equal sizes. */
  int[] packBySize(long[] sizes, int groups);

  /** Returns the encoded findings about the sources in a file. */
  byte[] measureSources(Path file, String schema, String column);

  /** Packs all sources by those findings. It chooses the numbers that are null. */
  String packSources(
      String column, List<byte[]> panels, Map<String, Long> rows, Integer workers, Integer f);

  /** Refuses rows of {@link Cells} with a column in another unit, unless it is accepted. */
  void checkUnits(String schema, byte[] header, List<byte[]> rows, List<String> accepted);

  /**
   * Loads a model. The result takes a table's header, and gives the function that answers its rows.
   * An empty row ends the table. Pass their exceptions through {@link LibraryLoader#translate}.
   */
  Function<byte[], Function<byte[], double[]>> model(String schema, byte[] graph, byte[] weights);
}
