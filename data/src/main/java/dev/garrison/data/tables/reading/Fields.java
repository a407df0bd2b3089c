package dev.garrison.data.tables.reading;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Iterables;
import dev.garrison.data.notes.Harm;
import dev.garrison.data.notes.ListArgument;
import dev.garrison.data.notes.TableNote;
import dev.garrison.data.sparse.SparseCell;
import dev.garrison.experiments.schema.SchemaAnnotations;
import dev.garrison.experiments.schema.TableInputs;
import dev.garrison.experiments.schema.TableLimits;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The columns of an open file that are used.
 *
 * @param all the inputs in the schema's order, then the label if it is read
 * @param ignored names of the other columns
 */
public record Fields(List<Field> all, ImmutableList<String> ignored) {
  public Field label() {
    return Iterables.getLast(all);
  }

  /** All but the label. */
  public List<Field> inputs() {
    return all.subList(0, all.size() - 1);
  }

  /** Returns the indices of the inputs that are neither computed nor the rows' source. */
  public IntStream ownInputs(Notes notes) {
    return IntStream.range(0, all.size() - 1)
        .filter(k ->
            !all.get(k).isComputed()
                && !notes.sourceInput().equals(Optional.of(all.get(k).name())));
  }

  public Stream<Field> written() {
    return all.stream().filter(field -> !field.isComputed());
  }

  /** Returns the inputs of the text columns in the row that was read last. */
  public List<SparseCell> lastSparseCells() {
    List<SparseCell> cells = new ArrayList<>();
    for (Field field : all) {
      if (field.kind() == Kind.TEXT) {
        cells.add(field.lastText());
      }
    }
    return List.copyOf(cells);
  }

  public int[] positions() {
    return all.stream().mapToInt(Field::position).toArray();
  }

  /** Returns whether any field reads the column at a position. */
  public boolean uses(int position) {
    return all.stream().anyMatch(field -> field.position() == position);
  }

  public List<ValueParser> parsers() {
    return all.stream().flatMap(field -> field.parser().stream()).toList();
  }

  /** Expects unknown words in these columns, whose cells do not reach the model. */
  public void allowAnyWord(Set<String> columns) {
    all.stream().filter(field -> columns.contains(field.name())).forEach(Field::allowAnyWord);
  }

  /** Lets some sources have unreadable cells in these columns, and in the parts of their dates. */
  public void tolerate(Set<Integer> positions, int sources) {
    all.stream()
        .filter(field -> positions.contains(field.position))
        .forEach(field -> field.tolerate(sources));
  }

  /** The units of the cells so far, by column. */
  public Map<String, String> units() {
    return written()
        .flatMap(field -> field.parser().stream())
        .filter(parser -> !parser.unit().isEmpty())
        .collect(ImmutableMap.toImmutableMap(ValueParser::name, ValueParser::unit));
  }

  /** Warns of the columns whose cells so far have another unit than in training. */
  public void compareUnits(SchemaAnnotations trained) {
    written()
        .flatMap(field -> field.parser().stream())
        .forEach(parser -> parser.compareUnit(trained.units().getOrDefault(parser.name, "")));
  }

  /**
   * The argument that makes a cell missing. It replaces the usual spellings, so it lists those in
   * use.
   */
  public ListArgument missingValuesWith(String cell) {
    return ListArgument.missingValues(
        Stream.concat(markers().stream(), Stream.of(cell)).distinct().toList());
  }

  /** The words that stood for missing cells so far. */
  public List<String> markers() {
    return all.stream().flatMap(field -> field.markers().stream()).toList();
  }

  /** How many cells were missing in which columns; empty if none was. */
  public String gaps() {
    return Notes.some(all.stream().flatMap(field -> field.gaps().stream()).toList());
  }

  /** Like {@link #tell}, but leaves the label out. */
  public void tellOfInputs(Notes notes, TableInputs.Missing missing) {
    new Fields(inputs(), ignored).tell(notes, missing == TableInputs.Missing.MEAN);
  }

  /** Says which cells were filled in, and which were unknown. */
  public void tell(Notes notes, boolean filled) {
    if (filled && !gaps().isEmpty()) {
      notes.add(TableNote.of(Harm.NONE, "missing cells are filled in: %s", gaps()));
    }
    all.forEach(Field::tellUnknown);
  }

  /** Refuses a nested column, and a conversion that would not act. */
  public void checkConversions(TableFile file) {
    if (!file.isPrivate()) {
      file.checkFlat(positions());
    }
    for (Field field : all) {
      // One row's list makes an otherwise empty column nested, and a refusal would reveal it
      if (file.isPrivate() && file.isNested(field.position())) {
        field.warn("%s is nested, so its cells count as missing; flatten it");
      }
      if (field.kind() != Kind.NUMBER && file.conversion(field.name()).isPresent()) {
        throw field.refusal(
            "%s: the mapping converts it, but it is not read as numbers; list its cells under \"values\" instead");
      }
    }
  }

  /** Refuses a row whose used cells are longer than a line of text may be. */
  public void checkLength(TableFile file, Row row) throws Mistake {
    if (file.isText() || file.isPrivate()) {
      return;
    }
    long length = 0;
    for (Field field : all) {
      length += field.parser().isEmpty() && !field.isComputed() ? field.cell(row).length() : 0;
      if (length > TableLimits.ROW_LENGTH) {
        throw new Mistake(
            row,
            () ->
                "%s makes the row longer than the limit of %d characters; shorten it, or train with %s"
                    .formatted(field, TableLimits.ROW_LENGTH, field.argument(Kind.DROP)));
      }
    }
  }

  /** Returns those of a column's raw values that are not missing. */
  public static double[] present(List<double[]> rows, int column) {
    return rows.stream().mapToDouble(row -> row[column]).filter(x -> !Double.isNaN(x)).toArray();
  }
}
