package dev.garrison.deploy;

import dev.garrison.runner.notes.Degradation;
import java.util.DoubleSummaryStatistics;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** What the deployer prints once nodes without a server have ended. */
final class PeersSummary {
  private static final Pattern ACCURACY = Pattern.compile("top1-X-acc=([0-9]+\\.[0-9]+)");
  private static final Pattern MISSED = Pattern.compile("(exchanges: .*?) (result: .*)");

  private PeersSummary() {}

  /** Whether any node's result says that it did not do its work. */
  static boolean isDegraded(Map<Integer, String> results) {
    return anySays(results, Degradation.KEY + "=");
  }

  /** Whether any node was stopped before its last step. */
  static boolean wasStopped(Map<Integer, String> results) {
    return anySays(results, Degradation.KEY + "=" + Degradation.Kind.STOPPED.label());
  }

  private static boolean anySays(Map<Integer, String> results, String pair) {
    return results.values().stream()
        .map(result -> result.replaceFirst(" dir=.*", ""))
        .anyMatch(result -> result.contains(" " + pair));
  }

  /**
   * The lines of each node, and one about all if they classify.
   *
   * @param results each node's last words: its line about exchanges, if any, and then its result
   * @param nodes number of nodes that were started
   * @param stopped whether they were asked to end
   */
  static String of(Map<Integer, String> results, int nodes, boolean stopped) {
    StringBuilder text = new StringBuilder();
    StringBuilder alone = new StringBuilder();
    results.forEach((node, result) -> {
      Matcher missed = MISSED.matcher(result);
      String lines = missed.matches() ? missed.group(1) + "\n" + missed.group(2) : result;
      lines.lines().forEach(line -> text.append("node " + node + ": " + line + "\n"));
      if (result.startsWith("exchanges: ended alone")) {
        alone.append("; node " + node + " ended alone");
      }
    });
    DoubleSummaryStatistics accuracies =
        results.values().stream()
            .map(ACCURACY::matcher)
            .filter(Matcher::find)
            .mapToDouble(found -> Double.parseDouble(found.group(1)))
            .summaryStatistics();
    if (accuracies.getCount() > 0) {
      text.append(
          String.format(
              Locale.ROOT,
              "nodes: accuracy %.4f on average, from %.4f to %.4f; %d of %d %s%s%n",
              accuracies.getAverage(),
              accuracies.getMin(),
              accuracies.getMax(),
              results.size(),
              nodes,
              stopped ? "have saved and stopped" : "are done",
              alone));
    }
    return text.toString();
  }
}
