package dev.garrison.tools.data;

import com.google.common.base.Strings;
import com.google.common.hash.Hashing;
import dev.garrison.experiments.DataFingerprint;
import dev.garrison.experiments.DatasetFingerprint;
import dev.garrison.experiments.Experiment;
import dev.garrison.experiments.schema.Schema;
import dev.garrison.experiments.schema.TableInputs;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Says what the data of an experiment are, as text for a terminal. */
final class DataDescription {
  private static final int FINGERPRINT_LETTERS = 16;
  private static final int TITLES = 19;
  private static final String NUMBERS = "%10s%10s%n";
  private static final int NUMBERS_WIDTH = 20;

  private DataDescription() {}

  /**
   * The text, a line for each fact, column and class.
   *
   * @param width of the terminal in characters, at least 40; longer names of classes are cut
   */
  static String of(Experiment experiment, int width) {
    DataFingerprint fingerprint = experiment.fingerprint();
    DatasetFingerprint train = fingerprint.train();
    StringBuilder text = new StringBuilder();
    fact(text, "training examples", train.examples());
    fact(text, "test examples", fingerprint.test().examples());
    fact(
        text,
        "shape",
        train.input().stream().map(String::valueOf).collect(Collectors.joining("x")));
    fact(text, "classes", train.classes() == 0 ? "none, a real value" : train.classes());
    experiment.place().ifPresent(place -> fact(text, "read from", place));
    fact(text, "fingerprint", letters(fingerprint));
    Schema schema = experiment.schema();
    if (schema.inputs() instanceof TableInputs table) {
      text.append('\n').append(ColumnsDescription.of(table, schema.label(), width));
    }
    if (train.classes() > 0) {
      classes(text, train, fingerprint.test().classSizes(), width);
    }
    return text.toString();
  }

  private static void fact(StringBuilder text, String title, Object value) {
    text.append(Strings.padEnd(title, TITLES, ' ')).append(value).append('\n');
  }

  private static String letters(DataFingerprint fingerprint) {
    return Hashing.murmur3_128()
        .hashString(fingerprint.toJson().toString(), StandardCharsets.UTF_8)
        .toString()
        .substring(0, FINGERPRINT_LETTERS);
  }

  private static void classes(
      StringBuilder text, DatasetFingerprint train, List<Integer> test, int width) {
    List<String> names = new ArrayList<>();
    for (int k = 0; k < train.classSizes().size(); k++) {
      names.add(k < train.classNames().size() ? k + " " + train.classNames().get(k) : "" + k);
    }
    int longest = names.stream().mapToInt(String::length).max().orElse(0);
    int room = Math.min(Math.max(longest, "class".length()), width - NUMBERS_WIDTH);
    text.append('\n').append(Strings.padEnd("class", room, ' '));
    text.append(NUMBERS.formatted("training", "test"));
    for (int k = 0; k < names.size(); k++) {
      text.append(Strings.padEnd(ColumnsDescription.cut(names.get(k), room), room, ' '));
      text.append(NUMBERS.formatted(train.classSizes().get(k), test.get(k)));
    }
    int more = train.classes() - names.size();
    if (more > 0) {
      text.append("and ").append(more).append(" more classes\n");
    }
  }
}
