package dev.garrison.experiments.datasets;

import com.google.common.collect.ImmutableList;
import com.google.common.primitives.Ints;
import dev.garrison.core.UserException;
import dev.garrison.core.text.UserText;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Reads names of classes from {@code labels.txt}: a line {@code number:name} for each. */
final class ClassNames {
  private static final String FILE = "labels.txt";

  private ClassNames() {}

  /**
   * The names by number; none if a folder has no such file.
   *
   * @throws UserException if numbers do not go from 0 on, one a line
   */
  static ImmutableList<String> in(Path folder) {
    Path file = folder.resolve(FILE);
    if (!Files.exists(file)) {
      return ImmutableList.of();
    }
    List<String> lines = UserText.lines(file);
    int count = 0;
    ImmutableList.Builder<String> names = ImmutableList.builder();
    for (int k = 0; k < lines.size(); k++) {
      if (lines.get(k).isBlank()) {
        continue;
      }
      // A name may have colons of its own
      String[] parts = lines.get(k).split(":", 2);
      Integer number = Ints.tryParse(parts[0].strip());
      if (parts.length < 2 || number == null || number != count) {
        throw new UserException(
            "%s: line %d: expected \"%d:NAME\", got \"%s\"; correct it, or remove the file"
                .formatted(file, k + 1, count, lines.get(k)));
      }
      names.add(parts[1]);
      count++;
    }
    return names.build();
  }
}
