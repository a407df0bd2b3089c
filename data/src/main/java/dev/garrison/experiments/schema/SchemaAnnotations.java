package dev.garrison.experiments.schema;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import dev.garrison.core.marks.Internal;
import dev.garrison.core.text.UserJson;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * What a schema's file says about the training data beyond the {@link Schema}: the units of
 * columns, their placeholders, the columns that held only one word, the split, and how image files
 * and merged cells were read. It has no part in the digest. Immutable.
 *
 * @param units the unit of each column that has one, by its name. For times, it is their offset
 *     from UTC
 * @param displayedImages whether images are turned by their EXIF tags, and get white behind
 *     transparent pixels
 * @param constantWords the columns whose only category was in every training row. Any later cell is
 *     read as that category, since the model uses its weights as biases
 * @param fillsMerged whether each row of a workbook's merged cell has its value
 * @param sourceColumn the column of the rows' sources. A file that has it is read source by source
 * @param moments the mean and deviation of all training rows, where the sources voted for others
 * @param treatment what was done about the training table's placeholders and totals, and its split
 */
public record SchemaAnnotations(
    ImmutableMap<String, String> units,
    boolean displayedImages,
    ImmutableSet<String> constantWords,
    @Internal boolean fillsMerged,
    @Internal Optional<String> sourceColumn,
    @Internal ImmutableMap<String, Scaling> moments,
    @Internal Treatment treatment) {
  /** No units, and images as their pixels are stored. */
  public static final SchemaAnnotations NONE =
      new SchemaAnnotations(
          ImmutableMap.of(),
          false,
          ImmutableSet.of(),
          false,
          Optional.empty(),
          ImmutableMap.of(),
          Treatment.NONE);

  /** Programs start from {@link #NONE}. */
  @Internal
  public SchemaAnnotations {}

  /** Reads them from a file that {@link Schema#read} accepts. */
  public static SchemaAnnotations read(Path file) {
    return SchemaReader.annotations(UserJson.read(file));
  }

  /** Reads them from a text that {@link Schema#parse} accepts. */
  @Internal
  public static SchemaAnnotations parse(String text, String source) {
    return SchemaReader.annotations(UserJson.parse(source, text));
  }

  /** A copy with other {@link #units}. */
  public SchemaAnnotations withUnits(Map<String, String> byColumn) {
    return new SchemaAnnotations(
        ImmutableMap.copyOf(byColumn),
        displayedImages,
        constantWords,
        fillsMerged,
        sourceColumn,
        moments,
        treatment);
  }

  /** A copy with another value of {@link #displayedImages}. */
  public SchemaAnnotations withDisplayedImages(boolean displayed) {
    return new SchemaAnnotations(
        units, displayed, constantWords, fillsMerged, sourceColumn, moments, treatment);
  }

  /** A copy with other {@link #constantWords}. */
  public SchemaAnnotations withConstantWords(Set<String> columns) {
    return new SchemaAnnotations(
        units,
        displayedImages,
        ImmutableSet.copyOf(columns),
        fillsMerged,
        sourceColumn,
        moments,
        treatment);
  }

  /** A copy with another value of {@link #fillsMerged}. */
  @Internal
  public SchemaAnnotations withFillsMerged(boolean fills) {
    return new SchemaAnnotations(
        units, displayedImages, constantWords, fills, sourceColumn, moments, treatment);
  }

  /** Returns a copy with another {@link #sourceColumn}. */
  @Internal
  public SchemaAnnotations withSourceColumn(Optional<String> name) {
    return new SchemaAnnotations(
        units, displayedImages, constantWords, fillsMerged, name, moments, treatment);
  }

  /** Returns a copy with other {@link #moments}. They are stored only with a column of sources. */
  @Internal
  public SchemaAnnotations withMoments(Map<String, Scaling> byColumn) {
    return new SchemaAnnotations(
        units,
        displayedImages,
        constantWords,
        fillsMerged,
        sourceColumn,
        ImmutableMap.copyOf(byColumn),
        treatment);
  }

  /** Returns a copy with another {@link #treatment}. */
  @Internal
  public SchemaAnnotations withTreatment(Treatment other) {
    return new SchemaAnnotations(
        units, displayedImages, constantWords, fillsMerged, sourceColumn, moments, other);
  }

  /** The text of a schema's file with these annotations. */
  public String toJson(Schema schema) {
    return SchemaWriter.text(schema, this);
  }
}
