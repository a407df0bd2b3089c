package dev.garrison.results.records;

import com.google.common.base.Ascii;
import dev.garrison.aggregators.Disagreement;
import java.io.BufferedWriter;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/**
 * {@code disagreements.csv}: a row for every proposal that differed from what others computed of
 * the same batch. The file is there once there is one. One thread at a time.
 */
public final class DisagreementsFile implements AutoCloseable {
  private static final String HEADER = "step,worker,batch,verdict,coordinates,largest_difference";

  private final Path file;
  private BufferedWriter writer;

  /**
   * Removes rows of steps after {@code startStep} from an earlier file, since the run makes these
   * steps again.
   *
   * @param startStep updates made before this run, 0 for a new run
   */
  public DisagreementsFile(Path file, long startStep) throws IOException {
    this.file = file;
    LineFiles.cutAfterStep(file, HEADER, startStep);
  }

  /** Appends the disagreements of a step. */
  public void append(long step, List<Disagreement> all) throws IOException {
    if (writer == null) {
      writer = LineFiles.append(file, HEADER);
    }
    for (Disagreement one : all) {
      writer.write(
          "%d,%d,%d,%s,%d,%s\n"
              .formatted(
                  step,
                  one.worker(),
                  one.batch(),
                  Ascii.toLowerCase(one.verdict().name()),
                  one.coordinates(),
                  (float) one.largest()));
    }
    writer.flush();
  }

  @Override
  public void close() throws IOException {
    if (writer != null) {
      writer.close();
    }
  }
}
