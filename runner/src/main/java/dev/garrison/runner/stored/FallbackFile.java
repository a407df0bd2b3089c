package dev.garrison.runner.stored;

import com.google.gson.annotations.SerializedName;
import dev.garrison.core.files.FileDigests;
import dev.garrison.core.files.Json;
import dev.garrison.core.files.StoredFormat;
import dev.garrison.core.files.StoredJson;
import dev.garrison.experiments.schema.Schema;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Marks a subfolder of a run or an export as the model that answers where text or the source is
 * missing. It is written once that model is complete.
 *
 * @param schemaDigest of the model with that input
 * @param takesEmptyRows whether it also answers rows whose text is empty, or whose source is
 *     unknown
 * @param omitsSource whether it does without the source, instead of text
 */
public record FallbackFile(
    @SerializedName("for-schema") String schemaDigest,
    @SerializedName("empty-rows") boolean takesEmptyRows,
    @SerializedName("omits-source") @Json.Default("false") boolean omitsSource) {
  /** The subfolder, which is an ordinary run or export. */
  public static final String FOLDER = "text-fallback";

  /** The file, relative to the folder of the model with text. */
  public static final String PATH = FOLDER + "/fallback.json";

  /** The index file of its weights, relative to an export of the model with text. */
  public static final String EXPORTED_WEIGHTS = FOLDER + "/" + FileDigests.EXPORTED_WEIGHTS;

  private static final StoredJson<FallbackFile> JSON =
      new StoredJson<>(
          FallbackFile.class,
          StoredFormat.TEXT_FALLBACK,
          Json.COMPACT,
          "copy the whole folder again");

  /** Returns the subfolder of a run or an export, if it is marked. */
  public static Optional<Path> folderIn(Path dir) {
    return Files.exists(dir.resolve(PATH)) ? Optional.of(dir.resolve(FOLDER)) : Optional.empty();
  }

  /** Reads the file of a run or an export; empty if there is none for a model of this schema. */
  public static Optional<FallbackFile> read(Path dir, Schema schema) {
    return read(dir).filter(found -> found.schemaDigest.equals(schema.digest()));
  }

  /** Reads the file of a run or an export, if there is any. */
  public static Optional<FallbackFile> read(Path dir) {
    return JSON.find(dir.resolve(PATH));
  }

  /** Writes the file of a run or an export. */
  public void write(Path dir) throws IOException {
    JSON.write(dir.resolve(PATH), this);
    FileDigests.record(dir, List.of(PATH, EXPORTED_WEIGHTS));
  }
}
