package dev.garrison.experiments.schema;

import com.google.common.collect.ImmutableMap;
import dev.garrison.core.internal.UserJson;
import java.nio.file.Path;
import java.util.Map;

/**
 * What a schema's file says about the training data beyond the {@link Schema}: the units of
 * columns, and how image files were decoded. It has no part in the digest. Immutable.
 */
public final class SchemaAnnotations {
  /** No units, and images as their pixels are stored. */
  public static final SchemaAnnotations NONE = new SchemaAnnotations(ImmutableMap.of(), false);

  private final ImmutableMap<String, String> units;
  private final boolean displayedImages;

  private SchemaAnnotations(ImmutableMap<String, String> units, boolean displayedImages) {
    this.units = units;
    this.displayedImages = displayedImages;
  }

  /** Reads them from a file that {@link Schema#read} accepts. */
  public static SchemaAnnotations read(Path file) {
    return SchemaReader.annotations(UserJson.read(file));
  }

  /** A copy with other {@link #units}. */
  public SchemaAnnotations withUnits(Map<String, String> byColumn) {
    return new SchemaAnnotations(ImmutableMap.copyOf(byColumn), displayedImages);
  }

  /** A copy with another value of {@link #displayedImages}. */
  public SchemaAnnotations withDisplayedImages(boolean displayed) {
    return new SchemaAnnotations(units, displayed);
  }

  /** The currency or percent sign of each column that has one, by its name. */
  public ImmutableMap<String, String> units() {
    return units;
  }

  /** Whether images are turned by their EXIF tags, and get white behind transparent pixels. */
  public boolean displayedImages() {
    return displayedImages;
  }

  /** The text of a schema's file with these annotations, in the earliest format that holds them. */
  public String toJson(Schema schema) {
    return SchemaWriter.text(schema, this);
  }
}
