package dev.garrison.data.tables;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;
import dev.garrison.data.notes.Harm;
import dev.garrison.data.notes.ListArgument;
import dev.garrison.data.notes.TableNote;
import dev.garrison.data.sparse.SparseCell;
import dev.garrison.experiments.schema.SchemaAnnotations;
import dev.garrison.experiments.schema.TableInputs;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The columns of an open file that are used.
 *
 * @param all the inputs in the schema's order, then the label if it is read
 * @param ignored names of the other columns
 */
record Fields(List<Field> all, ImmutableList<String> ignored) {
  Field label() {
    return Iterables.getLast(all);
  }

  /** All but the label. */
  List<Field> inputs() {
    return all.subList(0, all.size() - 1);
  }

  /** Returns the indices of the inputs that are neither computed nor the rows' source. */
  IntStream ownInputs(TableFindings findings) {
    return IntStream.range(0, all.size() - 1)
        .filter(k -> !all.get(k).isComputed() && !findings.isSourceInput(all.get(k)));
  }

  private Stream<Field> written() {
    return all.stream().filter(field -> !field.isComputed());
  }

  /** Returns the inputs of the text columns in the row that was read last. */
  List<SparseCell> lastSparseCells() {
    List<SparseCell> cells = new ArrayList<>();
    for (Field field : all) {
      if (field.kind() == Kind.TEXT) {
        cells.add(field.lastText());
      }
    }
    return List.copyOf(cells);
  }

  private List<ValueParser> writtenParsers() {
    return written().flatMap(field -> field.parser().stream()).toList();
  }

  /** Returns whether any field reads the column at a position. */
  boolean uses(int position) {
    return all.stream().anyMatch(field -> field.position() == position);
  }

  List<ValueParser> parsers() {
    return all.stream().flatMap(field -> field.parser().stream()).toList();
  }

  /** Expects unknown words in these columns, whose cells do not reach the model. */
  void allowAnyWord(Set<String> columns) {
    all.stream().filter(field -> columns.contains(field.name())).forEach(Field::allowAnyWord);
  }

  /** Lets some sources have unreadable cells in these columns, and in the parts of their dates. */
  void tolerate(Set<String> columns, int sources) {
    Set<Integer> positions =
        written()
            .filter(field -> columns.contains(field.name()))
            .map(Field::position)
            .collect(Collectors.toSet());
    for (Field field : all) {
      if (positions.contains(field.position())) {
        field.tolerate(sources);
      }
    }
  }

  /** The units of the cells so far, by column. */
  Map<String, String> units() {
    Map<String, String> units = new LinkedHashMap<>();
    for (ValueParser parser : writtenParsers()) {
      if (!parser.unit().isEmpty()) {
        units.put(parser.column, parser.unit());
      }
    }
    return units;
  }

  /** Warns of the columns whose cells so far have another unit than in training. */
  void compareUnits(SchemaAnnotations trained) {
    for (ValueParser parser : writtenParsers()) {
      parser.compareUnit(trained.units().getOrDefault(parser.column, ""));
    }
  }

  /**
   * The argument that makes a cell missing. It replaces the usual spellings, so it lists those in
   * use.
   */
  ListArgument missingValuesWith(String cell) {
    return ListArgument.missingValues(
        Stream.concat(markers().stream(), Stream.of(cell)).distinct().toList());
  }

  /** The words that stood for missing cells so far. */
  List<String> markers() {
    return all.stream().flatMap(field -> field.markers().stream()).toList();
  }

  /** How many cells were missing in which columns; empty if none was. */
  String gaps() {
    return Notes.some(all.stream().flatMap(field -> field.gaps().stream()).toList());
  }

  /** Like {@link #tell}, but leaves the label out. */
  void tellOfInputs(Notes notes, TableInputs.Missing missing) {
    new Fields(inputs(), ignored).tell(notes, missing == TableInputs.Missing.MEAN);
  }

  /** Says which cells were filled in, and which were unknown. */
  void tell(Notes notes, boolean filled) {
    if (filled && !gaps().isEmpty()) {
      notes.add(TableNote.of(Harm.NONE, "missing cells are filled in: %s", gaps()));
    }
    all.forEach(field -> field.tellUnknown(notes));
  }
}
