package dev.garrison.results.scores;

import dev.garrison.core.UserException;
import dev.garrison.core.files.Json;
import dev.garrison.core.files.StoredFormat;
import dev.garrison.core.files.StoredJson;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * {@code classes.json}: how a run's final model does on the test examples of each class.
 *
 * @param step of the evaluated model
 * @param classes by class number
 */
public record ClassScores(long step, List<Score> classes) {
  /** The file's name in a run's folder. */
  public static final String FILE = "classes.json";

  private static final StoredJson<ClassScores> JSON =
      new StoredJson<>(
          ClassScores.class, StoredFormat.RUN_RECORDS, Json.INDENTED, "restore it, or delete it");

  /**
   * The counts of one class. A score whose denominator is 0 is NaN.
   *
   * @param examples test examples of this class
   * @param predicted test examples for which the model predicts this class
   * @param correct test examples that are both
   */
  public record Score(String name, long examples, long predicted, long correct) {
    /** Share of the predictions of this class that are right. */
    public double precision() {
      return (double) correct / predicted;
    }

    /** Share of this class's examples that are recognized. */
    public double recall() {
      return (double) correct / examples;
    }

    /** Harmonic mean of precision and recall. */
    public double f1() {
      return 2.0 * correct / (examples + predicted);
    }
  }

  /** Replaces the file in a run's folder. */
  public void write(Path dir) throws IOException {
    JSON.write(dir.resolve(FILE), this);
  }

  /**
   * Reads the file in a run's folder; empty if there is none.
   *
   * @throws UserException if it is damaged or has another format
   */
  public static Optional<ClassScores> read(Path dir) {
    return JSON.find(dir, FILE);
  }
}
