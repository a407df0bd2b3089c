package dev.garrison.cluster.tls;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.primitives.Ints;
import dev.garrison.core.UserException;
import java.net.URLEncoder;

/**
 * A slot of a cluster: node number {@code index} of a job, counted from 0. Immutable.
 *
 * @param job name of the job, not empty
 * @param index of the node within the job, at least 0
 */
public record TaskId(String job, int index) {
  /** The client from which a user submits runs; not a node of the cluster. */
  public static final TaskId CLIENT = new TaskId("client", 0);

  /** Checks the ranges. */
  public TaskId {
    if (job.isEmpty()) {
      throw new IllegalArgumentException("job: expected a name, got nothing");
    }
    if (index < 0) {
      throw new IllegalArgumentException("index: expected at least 0, got " + index);
    }
  }

  /**
   * Reads {@code job:index}.
   *
   * @throws UserException if the text does not have this form
   */
  public static TaskId parse(String text) {
    // A job's name may contain a colon
    int colon = text.lastIndexOf(':');
    Integer index = colon < 1 ? null : Ints.tryParse(text.substring(colon + 1));
    if (index == null || index < 0) {
      throw new UserException("expected JOB:INDEX like workers:3, got \"" + text + "\"");
    }
    return new TaskId(text.substring(0, colon), index);
  }

  /** The name of a file about this slot, like {@code workers-3.address}. */
  public String fileName(String extension) {
    return URLEncoder.encode(job, UTF_8) + "-" + index + "." + extension;
  }

  /** {@code job:index}. */
  @Override
  public String toString() {
    return job + ":" + index;
  }
}
