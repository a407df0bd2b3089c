package lab;

import dev.garrison.aggregators.*;
import dev.garrison.core.*;
import java.io.*;

/** Opens its log in its constructor, and writes a line at each call. */
@Plugin(name = "logged", summary = "a median with a log")
@CoordinateWise
public final class Logged implements Aggregator, AutoCloseable {
  private final Aggregator median;
  private final PrintWriter log;
  private final float decay;
  private float scale = 1;

  public Logged(
      @Arg(name = "file", help = "the log") String file,
      @Arg(name = "decay", value = "1", help = "of an undeclared factor") double decay,
      Cohort cohort,
      Weights weights)
      throws IOException {
    median = Rules.of("median", cohort.n(), cohort.f());
    log = new PrintWriter(new FileWriter(file), true);
    this.decay = (float) decay;
    System.err.println("opened");
  }

  @Override
  public void aggregate(Proposals proposals, float[] out) {
    median.aggregate(proposals, out);
    scale *= decay;
    for (int j = 0; j < out.length; j++) {
      out[j] *= scale;
    }
    log.println(proposals.step());
  }

  @Override
  public void close() {
    log.close();
  }
}
