package dev.garrison.runner;

import com.google.common.base.Splitter;
import dev.garrison.runner.process.ConsoleProgram;
import dev.garrison.runner.process.Terminal;
import dev.garrison.runner.trainers.StopSignal;
import dev.garrison.runner.training.TrainedModel;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Does the usual short tasks once, so that bin/share-classes can archive the classes they load. */
public final class ArchiveRuns extends ConsoleProgram {
  private ArchiveRuns() {}

  /** Takes a folder for the runs. */
  public static void main(String[] words) throws IOException, InterruptedException {
    Terminal.writeToItDirectly();
    perform(StopSignal.install(), Files.createDirectories(Path.of(words[0])));
  }

  /** Does the tasks in a folder. */
  public static void perform(StopSignal stop, Path folder)
      throws IOException, InterruptedException {
    train(
        stop,
        List.of("--dataset", "digits"),
        "--nb-workers 7 --f 1 --nb-real-byz-workers 1 --attack random --aggregator multi-krum --max-step 2",
        folder.resolve("images"));
    Path table = Files.write(folder.resolve("table.csv"), rows());
    Path run = folder.resolve("table");
    train(stop, List.of(table.toString()), "--label label --max-step 100", run);
    try (TrainedModel model = TrainedModel.load(run)) {
      model.writeCsv(table, "", Writer.nullWriter());
    }
  }

  /** Trains with some words and further options, which are split at spaces. */
  public static void train(StopSignal stop, List<String> data, String options, Path folder)
      throws InterruptedException {
    List<String> words = new ArrayList<>(data);
    words.addAll(Splitter.on(' ').splitToList(options));
    words.addAll(List.of("--checkpoint-dir", folder.toString()));
    int status = Main.run(stop, words.toArray(String[]::new));
    if (status != 0) {
      throw new IllegalStateException("the run ended with status " + status);
    }
  }

  /** Has enough rows for cross-validation to need few folds. */
  private static List<String> rows() {
    List<String> rows = new ArrayList<>(List.of("id,count,size,colour,label"));
    for (int k = 0; k < 10_000; k++) {
      rows.add(
          String.join(
              ",",
              "row-" + k,
              Integer.toString(k % 37),
              k % 50 == 7 ? "" : Double.toString(k % 101 / 4.0),
              k % 3 == 0 ? "red" : "blue",
              k % 37 + k % 23 > 30 ? "yes" : "no"));
    }
    return rows;
  }
}
