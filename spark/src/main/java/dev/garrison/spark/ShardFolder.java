package dev.garrison.spark;

import java.io.BufferedOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.Serializable;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Spliterators;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.apache.spark.Partitioner;

/** A private folder for one task's rows, which is deleted when it is closed. */
record ShardFolder(Path path, Installation programs) implements AutoCloseable {
  private static final int MAX_NOTES = 100;

  /**
   * A result, or why it could not be made. A task returns this, since Spark would repeat one that
   * throws.
   *
   * @param value null if there is an error
   */
  record Made<T>(T value, List<String> notes, String error) implements Serializable {
    /** On the driver. */
    T orRefuse(Consumer<String> say) {
      notes.forEach(say);
      if (!error.isEmpty()) {
        throw new Refusal(error);
      }
      return value;
    }
  }

  static ShardFolder create(Installation programs) throws IOException {
    return new ShardFolder(Folders.create("shards-"), programs);
  }

  /** Returns the file of this name, with the extension of the table's format. */
  Path file(Columns columns, String name) {
    return path.resolve(name + columns.format().extension());
  }

  /** Writes each row to the file that it names. The rows of one file follow each other. */
  void write(Columns columns, Iterator<byte[]> rows, Function<byte[], String> file)
      throws IOException {
    byte[] row = rows.hasNext() ? rows.next() : null;
    while (row != null) {
      String name = file.apply(row);
      try (DataOutputStream out =
          new DataOutputStream(
              new BufferedOutputStream(
                  Files.newOutputStream(file(columns, name), StandardOpenOption.CREATE_NEW),
                  1 << 16))) {
        columns.format().writeHeader(out);
        do {
          columns.format().writeRow(ShardRow.cells(row), out);
          row = rows.hasNext() ? rows.next() : null;
        } while (row != null && file.apply(row).equals(name));
        columns.format().writeEnd(out);
      }
    }
  }

  void writeShards(Columns columns, Iterator<byte[]> rows, Partitioner workers) throws IOException {
    write(columns, rows, row -> "worker-" + workers.getPartition(row));
  }

  /** Learns the schema from a sample, whose strings are categories unless dates or identifiers. */
  Made<String> schema(
      Columns columns, Iterator<byte[]> sample, String task, List<String> accepted, Reading reading)
      throws IOException {
    Columns.Seen seen = columns.new Seen();
    write(
        columns,
        StreamSupport.stream(Spliterators.spliteratorUnknownSize(sample, 0), false)
            .peek(row -> seen.add(columns.cells(row)))
            .iterator(),
        row -> "sample");
    List<Integer> dates =
        columns.strings().stream()
            .filter(k ->
                reading != Reading.LOSSY && k != columns.label() && !columns.unused().contains(k))
            .filter(k -> programs.library().areDates(seen.texts(k)))
            .toList();
    String table = table(columns, seen, task, true, dates) + source(columns) + reading.arguments;
    Made<String> schema =
        make(library ->
            library.schema(
                table, columns.named(), accepted.stream().map(library.normalizer()).toList()));
    Stream<String> dropped =
        columns.strings().stream()
            .filter(k -> seen.identifies(k) && !columns.unused().contains(k) && !dates.contains(k))
            .map(k -> leftOut(columns.names().get(k)));
    return new Made<>(
        schema.value(), Stream.concat(dropped, schema.notes().stream()).toList(), schema.error());
  }

  private String leftOut(String column) {
    String level = programs.library().namesPersons(column) ? "info" : "warn";
    return "%s: column %s looks like an identifier or free text, and is left out"
        .formatted(level, column);
  }

  /** A line for each file here that disagrees with the others: its name, a blank, and how. */
  Made<String> dissent(Columns columns, Columns.Seen seen, String task) {
    // One file of junk can make a column look like an identifier, so the vote has to see it
    // The vote makes no schema, so it asks nothing about the label
    return make(library ->
        library.dissent(table(columns, seen, task, false, List.of()) + Reading.LOSSY.arguments));
  }

  /** Writes one worker's shard, and returns its manifest. */
  Made<String> part(Columns columns, Iterator<byte[]> rows, int worker, String schema)
      throws IOException {
    if (!rows.hasNext()) {
      return new Made<>(
          null, List.of(), "Spark's table: a worker gets no row; add rows, or take fewer workers");
    }
    String name = "worker-" + worker;
    write(columns, rows, row -> name);
    String shard = underSchema(columns, name, schema) + ",totals:keep";
    return make(library -> library.manifest(shard));
  }

  /** Returns the arguments of the split that suits a sample. */
  Made<Map<String, String>> split(
      Columns columns, Iterator<byte[]> sample, String schema, Reading reading) throws IOException {
    write(columns, sample, row -> "sample");
    String table = underSchema(columns, "sample", schema) + source(columns) + reading.arguments;
    return make(library -> library.chosenSplit(table));
  }

  private String underSchema(Columns columns, String name, String schema) throws IOException {
    Path given = Files.writeString(path.resolve("given.json"), schema);
    return table(columns, file(columns, name)) + ",schema:(" + given + ")";
  }

  private static String source(Columns columns) {
    return columns.hasSource() ? ",source:" + columns.argument(0) : "";
  }

  /** Joins the workers' parts in their order, and returns the manifest's file. */
  Path merge(String name, List<Made<String>> parts, Consumer<String> say) throws IOException {
    List<Path> files = new ArrayList<>();
    for (Made<String> part : parts) {
      files.add(Files.writeString(path.resolve(files.size() + ".json"), part.orRefuse(say)));
    }
    return Files.writeString(
        path.resolve(name), make(library -> library.merge(files)).orRefuse(say));
  }

  private String table(
      Columns columns,
      Columns.Seen seen,
      String task,
      boolean dropsIdentifiers,
      List<Integer> dates) {
    StringBuilder arguments =
        new StringBuilder(
            ",missing:mean,identifiers:drop,task:"
                + task
                + ",label:"
                + columns.argument(columns.label()));
    Stream.concat(
            columns.unused().stream(),
            columns.strings().stream().filter(k -> dropsIdentifiers || !seen.identifies(k)))
        .distinct()
        .filter(k -> !dates.contains(k))
        .collect(
            Collectors.groupingBy(
                k -> columns.unused().contains(k) || seen.identifies(k) ? "drop" : "category",
                Collectors.mapping(columns::argument, Collectors.joining("+"))))
        .forEach((kind, list) -> arguments.append(',').append(kind).append(':').append(list));
    if (!dates.isEmpty()) {
      arguments
          .append(",date:")
          .append(dates.stream().map(columns::argument).collect(Collectors.joining("+")));
    }
    if (!columns.vectors().isEmpty()) {
      arguments
          .append(",text-buckets:1,text:")
          .append(
              columns.vectors().stream().map(columns::argument).collect(Collectors.joining("+")));
    }
    return table(columns, path) + arguments;
  }

  private static String table(Columns columns, Path place) {
    return "csv,file:(" + place + ")" + columns.format().notation();
  }

  /** Calls the library, and keeps its notes and its refusal for the driver. */
  <T> Made<T> make(Function<Library, T> call) {
    Library library = programs.library();
    List<String> notes = new ArrayList<>();
    Consumer<String> log =
        line -> {
          if (notes.size() < MAX_NOTES) {
            notes.add(anonymous(line));
          }
        };
    try {
      return new Made<>(LibraryLoader.capturing(log, () -> call.apply(library)), notes, "");
    } catch (Refusal e) {
      return new Made<>(null, notes, "Spark's table: " + anonymous(e.getMessage()));
    }
  }

  /** A message without this folder's name, which means nothing to the user. */
  private String anonymous(String line) {
    return line.replace("csv: " + path + ": ", "")
        .replace("csv: " + path + "/", "")
        .replace("say date-order:day-first or date-order:month-first", "cast the column to a date")
        .replace(
            " in accept if ",
            programs.embedded() ? " in accept if " : " in spark.garrison.accept if ");
  }

  /** Tells a node where its shards are. */
  Map<String, String> variables() {
    return Map.of(
        "GARRISON_SHARD_DIR",
        path.toString(),
        "GARRISON_SHARD_CACHE",
        path.resolve("decoded").toString());
  }

  @Override
  public void close() throws IOException {
    Folders.delete(path);
  }
}
