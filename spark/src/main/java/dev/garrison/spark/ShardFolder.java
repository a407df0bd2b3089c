package dev.garrison.spark;

import java.io.IOException;
import java.io.Serializable;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Spliterators;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/** A private folder for one task's rows, which is deleted when it is closed. */
record ShardFolder(Path path, Installation programs) implements AutoCloseable {
  private static final String NOTATION =
      ",header:true,separator:comma,decimal:point,encoding:utf-8";

  /**
   * A file's text, or why it could not be made. A task returns this, since Spark would repeat one
   * that throws.
   */
  record Made(String text, List<String> notes, String error) implements Serializable {
    /** On the driver. */
    String orRefuse(Consumer<String> say) {
      notes.forEach(say);
      if (!error.isEmpty()) {
        throw new Refusal(error);
      }
      return text;
    }
  }

  static ShardFolder create(Installation programs) throws IOException {
    return new ShardFolder(Folders.create("shards-"), programs);
  }

  /** Writes each row to the CSV file that it names. The rows of one file follow each other. */
  void write(Columns columns, Iterator<String> rows, UnaryOperator<String> file)
      throws IOException {
    String row = rows.hasNext() ? rows.next() : null;
    while (row != null) {
      String name = file.apply(row);
      try (Writer out =
          Files.newBufferedWriter(path.resolve(name), StandardOpenOption.CREATE_NEW)) {
        out.write(ShardRow.line(columns.names()));
        do {
          out.write(ShardRow.line(row));
          row = rows.hasNext() ? rows.next() : null;
        } while (row != null && file.apply(row).equals(name));
      }
    }
  }

  void writeShards(Columns columns, Iterator<String> rows, int workers) throws IOException {
    write(columns, rows, row -> "worker-" + ShardRow.worker(row, workers) + ".csv");
  }

  /** Learns the schema from a sample, whose strings are categories unless they are identifiers. */
  Made schema(Columns columns, Iterator<String> sample, String task) throws IOException {
    Columns.Seen seen = columns.new Seen();
    write(
        columns,
        StreamSupport.stream(Spliterators.spliteratorUnknownSize(sample, 0), false)
            .peek(row -> seen.add(ShardRow.cells(row)))
            .iterator(),
        row -> "sample.csv");
    Made schema = make("schema", List.of(table(columns, seen, task, true)));
    Stream<String> dropped =
        columns.strings().stream()
            .filter(seen::identifies)
            .map(
                k ->
                    "warn: column %s looks like an identifier or free text, and is left out"
                        .formatted(columns.names().get(k)));
    return new Made(
        schema.text(), Stream.concat(dropped, schema.notes().stream()).toList(), schema.error());
  }

  /** A line for each file here that disagrees with the others: its name, a blank, and how. */
  Made dissent(Columns columns, Columns.Seen seen, String task) throws IOException {
    // One file of junk can make a column look like an identifier, so the vote has to see it
    return make("dissent", List.of(table(columns, seen, task, false)));
  }

  /** The manifests of the shards here, as a JSON array. */
  Made parts(String schema) throws IOException {
    List<Path> shards;
    try (Stream<Path> files = Files.list(path)) {
      shards = files.sorted().toList();
    }
    Path given = Files.writeString(path.resolve("given.json"), schema);
    return make(
        "parts", shards.stream().map(shard -> table(shard) + ",schema:(" + given + ")").toList());
  }

  /** Joins the parts in the order of their workers, and returns the manifest's file. */
  Path merge(List<Made> parts, int workers, Consumer<String> say) throws IOException {
    Map<Integer, String> byWorker = new TreeMap<>();
    for (Made some : parts) {
      for (String part : Json.strings(Json.parse(some.orRefuse(say)))) {
        String name = Json.parse(part).path("shards").path(0).path("name").asText();
        byWorker.put(Integer.valueOf(name.replaceAll("\\D", "")), part);
      }
    }
    if (byWorker.size() < workers) {
      throw new Refusal("Spark's table: a worker gets no row; add rows, or take fewer workers");
    }
    List<String> files = new ArrayList<>();
    for (String part : byWorker.values()) {
      files.add(Files.writeString(path.resolve(files.size() + ".json"), part).toString());
    }
    return Files.writeString(path.resolve("manifest.json"), make("merge", files).orRefuse(say));
  }

  private String table(Columns columns, Columns.Seen seen, String task, boolean dropsIdentifiers) {
    StringBuilder arguments =
        new StringBuilder(
            ",missing:mean,identifiers:drop,task:"
                + task
                + ",label:"
                + columns.argument(columns.label()));
    columns.strings().stream()
        .filter(k -> dropsIdentifiers || !seen.identifies(k))
        .collect(
            Collectors.groupingBy(
                k -> seen.identifies(k) ? "drop" : "category",
                Collectors.mapping(columns::argument, Collectors.joining("+"))))
        .forEach((kind, list) -> arguments.append(',').append(kind).append(':').append(list));
    return table(path) + arguments;
  }

  private static String table(Path place) {
    return "csv,file:(" + place + ")" + NOTATION;
  }

  /** The options of a run as JSON, under their full names. */
  Made options(List<String> words) throws IOException {
    return make("OptionsMain", "options", words);
  }

  private Made make(String what, List<String> operands) throws IOException {
    return make("ManifestMain", what, operands);
  }

  private Made make(String main, String what, List<String> operands) throws IOException {
    Path file = path.resolve(what + ".json");
    List<String> command =
        programs.command("dev.garrison.deploy.task." + main, what, file.toString());
    command.addAll(operands);
    // The driver logs the notes
    Child child = Child.run(command, programs.embedded() ? line -> {} : programs::forward);
    List<String> notes = child.notes().stream().map(this::anonymous).toList();
    return switch (child.status()) {
      case 0 -> new Made(Files.readString(file), notes, "");
      case 2 ->
          new Made(
              "",
              notes,
              anonymous(child.outcome())
                  .replaceFirst("^(error: )?", what.equals("options") ? "" : "Spark's table: "));
      default ->
          throw new IOException(
              "making the %s ended with status %d %s"
                  .formatted(what, child.status(), child.outcome()));
    };
  }

  /** A message without this folder's name, which means nothing to the user. */
  private String anonymous(String line) {
    return line.replace("csv: " + path + ": ", "").replace("csv: " + path + "/", "");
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
