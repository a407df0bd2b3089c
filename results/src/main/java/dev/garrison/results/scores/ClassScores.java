package dev.garrison.results.scores;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonParseException;
import dev.garrison.core.UserException;
import dev.garrison.core.files.Durable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * {@code classes.json}: how a run's final model does on the test examples of each class.
 *
 * @param format version of the file
 * @param step of the evaluated model
 * @param classes by class number
 */
public record ClassScores(int format, long step, List<Score> classes) {
  /** The file's name in a run's folder. */
  public static final String FILE = "classes.json";

  private static final int FORMAT = 1;
  private static final Gson GSON =
      new GsonBuilder().setPrettyPrinting().disableHtmlEscaping().create();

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

  /** In the current format. */
  public ClassScores(long step, List<Score> classes) {
    this(FORMAT, step, List.copyOf(classes));
  }

  /** Replaces the file in a run's folder. */
  public void write(Path dir) throws IOException {
    Durable.write(dir.resolve(FILE), GSON.toJson(this) + "\n");
  }

  /**
   * Reads the file in a run's folder; empty if there is none.
   *
   * @throws UserException if it is damaged or has another format
   */
  public static Optional<ClassScores> read(Path dir) throws IOException {
    Path file = dir.resolve(FILE);
    if (!Files.exists(file)) {
      return Optional.empty();
    }
    String problem = FILE + " is damaged, or was written by a newer Garrison.";
    try {
      ClassScores read = GSON.fromJson(Files.readString(file), ClassScores.class);
      if (read == null
          || read.format != FORMAT
          || read.classes == null
          || read.classes.stream().anyMatch(score -> score == null || score.name == null)) {
        throw new UserException(problem);
      }
      return Optional.of(read);
    } catch (JsonParseException e) {
      throw new UserException(problem, e);
    }
  }
}
