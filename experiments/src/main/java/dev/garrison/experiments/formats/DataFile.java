package dev.garrison.experiments.formats;

import dev.garrison.core.PluginSpec;
import dev.garrison.core.ShellWords;
import dev.garrison.core.UserException;
import dev.garrison.core.UserPath;
import java.io.File;

/** Tells which experiment reads a user's file or folder. */
public final class DataFile {
  private DataFile() {}

  /** Whether a word is probably meant as a path. */
  public static boolean isMeant(String word) {
    return word.matches("(?s).*(/.*|\\.(csv|CSV|tsv|txt|data|gz|npz|xls[xm]?|parquet))")
        || new File(word).exists();
  }

  /** The experiment, with only the path as its argument. */
  public static PluginSpec experiment(String path) {
    DataFormat format = DataFormat.of(UserPath.parse(path));
    return PluginSpec.of(format.experiment()).set(format.placeArgument(), path);
  }

  /** The error for a path in the place of an experiment's name. */
  public static UserException inPlaceOfName(String path) {
    PluginSpec spec = experiment(path);
    boolean table = DataFormat.named(spec.name()).orElseThrow().hasColumns();
    return new UserException("\"%s\" is a path, not an experiment".formatted(path))
        .withRemedy(
            "write %s, or use the short form: garrison train %s%s"
                .formatted(
                    ShellWords.quoted((table ? spec.set("label", "NAME") : spec).toString()),
                    ShellWords.quoted(path),
                    table ? " --label NAME" : ""));
  }
}
