package dev.garrison.experiments;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import dev.garrison.core.files.Json;
import dev.garrison.core.marks.Internal;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * What tells the data of one run from those of another: two runs with equal fingerprints have the
 * same examples. It is made of numbers and names of classes, of all targets, and of all values of
 * data in memory, or names and sizes of files that are read while training. It does not depend on
 * the folder the data are in, nor on the order in which a file system lists them. Immutable.
 *
 * @param train of the training examples
 * @param test of the test examples
 * @param model hash of the file that the model comes from; null unless it comes from one
 */
public record DataFingerprint(
    DatasetFingerprint train, DatasetFingerprint test, @Json.Default String model) {

  /** Checks that both are there. */
  public DataFingerprint {
    if (train == null || test == null) {
      throw new IllegalArgumentException("train, test: expected two fingerprints");
    }
  }

  /** Of data alone. */
  public DataFingerprint(DatasetFingerprint train, DatasetFingerprint test) {
    this(train, test, null);
  }

  /**
   * A JSON object, for {@link #of(JsonElement)}; at most some 50 kB, with ten classes 500 bytes.
   */
  public JsonObject toJson() {
    return Json.COMPACT.tree(this).getAsJsonObject();
  }

  /**
   * Reads what {@link #toJson} gave.
   *
   * @throws IllegalArgumentException if it is anything else
   */
  public static DataFingerprint of(JsonElement json) {
    return parse(String.valueOf(json));
  }

  /**
   * Reads the text of what {@link #toJson} gave.
   *
   * @throws IllegalArgumentException if it is anything else
   */
  public static DataFingerprint parse(String text) {
    try {
      return Json.parse(text, DataFingerprint.class);
    } catch (JsonParseException e) {
      throw new IllegalArgumentException("no fingerprint of data: " + e.getMessage(), e);
    }
  }

  /**
   * Says what differs first: {@code 117 training examples here, 120 at the parameter server}, or
   * {@code class 3 is "apple" here, "zapple" at the parameter server}.
   *
   * @param other the data of another place or time
   * @param here where or when these data are, as "here" or "now"
   * @param there where or when the others are, as "at the parameter server" or "in the checkpoint"
   * @return empty if they are the same
   */
  public Optional<String> difference(DataFingerprint other, String here, String there) {
    return differences(other, here, there).stream().findFirst();
  }

  /**
   * Whether the models' hashes cannot be compared. That of a simulation covers bytecode, and starts
   * with its Python's name and a slash. Up to 0.8.0, it had no such name.
   */
  @Internal
  public boolean isOfOtherPython(DataFingerprint other) {
    return model != null && other.model != null && !python(model).equals(python(other.model));
  }

  private static String python(String hash) {
    return hash.substring(0, hash.indexOf('/') + 1);
  }

  /** Each kind of {@link #difference}. */
  @Internal
  public List<String> differences(DataFingerprint other, String here, String there) {
    Set<String> all = new LinkedHashSet<>();
    if (isOfOtherPython(other)) {
      all.add(
          "the model cannot be compared: Python or Garrison is another one %s than %s"
              .formatted(here, there));
    } else if (!Objects.equals(model, other.model)) {
      all.add("the model's file is another one " + here + " than " + there);
    }
    all.addAll(train.differences(other.train, "training", here, there));
    all.addAll(test.differences(other.test, "test", here, there));
    return List.copyOf(all);
  }
}
