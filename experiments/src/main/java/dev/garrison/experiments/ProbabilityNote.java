package dev.garrison.experiments;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** A text file that says what an export's probabilities mean. Programs read only its name. */
public enum ProbabilityNote {
  /** The classes were balanced in training, and nothing undoes that. */
  BALANCED(
      "balanced-probabilities.txt",
      "the model's probabilities are balanced: they are those of equally common classes, and so too high for a rare one; for real risks, multiply each by its class's share, and divide by their sum"),
  /** A site has fitted the output bias of a federation's model. */
  SITE_BIAS(
      "site-bias.txt",
      "this is a federation's joint model, with an output bias that one site fitted to its own training examples; the probabilities hold for that site, and reveal its class shares"),

  /**
   * A home's copy of the model as the server sent it. A site is not told whether that was
   * corrected.
   */
  JOINT(
      "joint-model.txt",
      "this is a federation's joint model, without a site's own output bias; its probabilities are the server's, which from Garrison 0.9.0 on follow the class shares of the whole federation");

  private final String file;
  private final String text;

  ProbabilityNote(String file, String text) {
    this.file = file;
    this.text = text;
  }

  /** Returns the name of its file in an export. */
  public String fileName() {
    return file;
  }

  /** Returns the note as one line. */
  public String text() {
    return text;
  }

  /** Returns whether an export has this note. */
  public boolean isIn(Path export) {
    return Files.exists(export.resolve(file));
  }

  /** Adds the note to an export. */
  public void write(Path export) throws IOException {
    Files.writeString(export.resolve(file), text + "\n");
  }
}
