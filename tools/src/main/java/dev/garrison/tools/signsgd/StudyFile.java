package dev.garrison.tools.signsgd;

import com.google.common.base.Preconditions;
import com.google.gson.annotations.SerializedName;
import dev.garrison.core.UserException;
import dev.garrison.core.files.Json;
import dev.garrison.core.files.StoredFormat;
import dev.garrison.core.files.StoredJson;
import dev.garrison.core.files.UncheckedIo;
import java.nio.file.Path;
import java.util.Optional;

/**
 * {@code signsgd.json}: describes the run in a folder and its result.
 *
 * @param study the run's settings
 * @param data absolute path of the data's files; empty if the data are generated
 * @param isFinished whether the run has made all its epochs
 * @param result means over the workers after the last epoch; empty until the run is complete
 */
public record StudyFile(
    @Json.Inline Study study,
    @SerializedName("data-dir") Optional<Path> data,
    @SerializedName("finished") boolean isFinished,
    @Json.Inline Optional<Scores> result) {
  private static final String NAME = "signsgd.json";
  private static final StoredJson<StudyFile> JSON =
      new StoredJson<>(StudyFile.class, StoredFormat.STUDY, Json.INDENTED, "move it away");

  /** Refuses a finished run without a result. */
  public StudyFile {
    Preconditions.checkArgument(!isFinished || result.isPresent());
    result = isFinished ? result : Optional.empty();
  }

  /** Describes a run, which is finished if it has a result. */
  public StudyFile(Study study, Optional<Path> data, Optional<Scores> result) {
    this(study, data, result.isPresent(), result);
  }

  /** Writes the file into a folder, which it makes if necessary. */
  void write(Path folder) {
    UncheckedIo.run(() -> JSON.write(folder.resolve(NAME), this));
  }

  /**
   * Reads the file of a folder.
   *
   * @return empty if the folder has none
   * @throws UserException if the file has another format
   */
  public static Optional<StudyFile> read(Path folder) {
    return JSON.find(folder.resolve(NAME));
  }
}
