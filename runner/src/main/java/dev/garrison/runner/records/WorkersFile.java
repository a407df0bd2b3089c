package dev.garrison.runner.records;

import com.google.common.base.Ascii;
import com.google.common.base.Joiner;
import dev.garrison.aggregators.Ledger;
import dev.garrison.core.files.Durable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;

/** {@code workers.csv}: a row for every worker. */
public final class WorkersFile {
  private static final String HEADER =
      "worker,on_time,late,missing,malformed,excluded,datagrams,datagrams_lost";
  private static final Joiner COMMA = Joiner.on(',');

  private WorkersFile() {}

  /**
   * Writes the file, replacing an earlier one. Standings, by worker, are further columns if there
   * are any.
   */
  public static void write(Path file, List<WorkerTotals> workers, List<Ledger.Standing> standings)
      throws IOException {
    StringBuilder text =
        new StringBuilder(HEADER + (standings.isEmpty() ? "\n" : ",score,state,strikes\n"));
    for (WorkerTotals worker : workers) {
      COMMA.appendTo(
          text,
          worker.worker(),
          worker.onTime(),
          worker.late(),
          worker.missing(),
          worker.malformed(),
          worker.excluded(),
          worker.datagrams(),
          worker.datagramsLost());
      if (!standings.isEmpty()) {
        Ledger.Standing standing = standings.get(worker.worker());
        String state = Ascii.toLowerCase(standing.status().name());
        COMMA.appendTo(text, "", standing.score(), state, standing.strikes());
      }
      text.append('\n');
    }
    // Not forced to disk, since it is rewritten often: a resumed run rebuilds it from metrics.csv.
    Path temporary = Durable.temporary(file);
    Files.writeString(temporary, text);
    Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE);
  }
}
