package dev.garrison.deploy.remote;

import dev.garrison.cluster.tls.TaskId;
import java.util.Collections;
import java.util.DoubleSummaryStatistics;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Makes one line of the progress lines of all nodes that train without a server. One thread at a
 * time.
 */
final class PeersProgress {
  private static final Pattern STEP = Pattern.compile("step ([0-9]{1,18})(/[0-9]+)?(?:  .*)?");
  private static final Pattern ACCURACY = Pattern.compile("top1-X-acc ([01]\\.[0-9]+)");

  private final Map<TaskId, Long> steps = new LinkedHashMap<>();
  private final Map<TaskId, Double> accuracies = new HashMap<>();

  /** Notes a node's line; returns whether it tells progress. */
  boolean note(TaskId node, String line) {
    Matcher step = STEP.matcher(line);
    if (!step.matches()) {
      return false;
    }
    steps.put(node, Long.valueOf(step.group(1)));
    Matcher accuracy = ACCURACY.matcher(line);
    if (accuracy.find()) {
      accuracies.put(node, Double.valueOf(accuracy.group(1)));
    }
    return true;
  }

  /** About the nodes that have told theirs, at least one. */
  String line() {
    Map.Entry<TaskId, Long> slowest =
        Collections.min(steps.entrySet(), Map.Entry.comparingByValue());
    DoubleSummaryStatistics all =
        accuracies.values().stream().mapToDouble(Double::doubleValue).summaryStatistics();
    return "step "
        + Collections.max(steps.values())
        + (all.getCount() == 0
            ? ""
            : String.format(
                Locale.ROOT, "  accuracy mean %.4f, min %.4f", all.getAverage(), all.getMin()))
        + "  slowest "
        + slowest.getKey()
        + " at step "
        + slowest.getValue();
  }
}
