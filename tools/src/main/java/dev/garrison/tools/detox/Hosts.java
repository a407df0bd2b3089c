package dev.garrison.tools.detox;

import dev.garrison.core.ClusterSource;
import dev.garrison.core.ClusterSpec;
import dev.garrison.core.NodeAddresses;
import dev.garrison.core.UserException;
import dev.garrison.core.UserPath;
import dev.garrison.core.internal.UserJson;
import dev.garrison.core.internal.UserText;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.IntSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The hosts of a cluster.
 *
 * @param source how the deployer is told of them
 * @param spec the same, read
 */
record Hosts(String source, ClusterSpec spec) {
  /** In {@code HOST:N}, a number up to this counts slots, as for MPICH; a greater one is a port. */
  private static final int MOST_SLOTS = 64;

  private static final Pattern NUMBERED = Pattern.compile("\\h*[^\\s:]+:([1-9]\\d{0,4})\\h*");
  private static final Pattern SLOTS = Pattern.compile("slots\\s*=");

  /**
   * Reads a host file.
   *
   * @param environment variables of the process
   * @throws UserException if it is not there or names no cluster
   */
  static Hosts read(String file, Map<String, String> environment) {
    try {
      String source = (hasSlots(UserPath.parse(file)) ? "hostfile:" : "@") + file;
      ClusterSpec spec = ClusterSource.read(source, environment);
      spec.job("ps");
      spec.job("workers");
      return new Hosts(source, spec);
    } catch (UserException e) {
      throw e.inOption("hostfile");
    }
  }

  private static boolean hasSlots(Path file) {
    String text = Files.isRegularFile(file) ? UserText.readAll(file) : "";
    if (UserJson.beginsAsObject(text)) {
      return false;
    }
    String entries = text.replaceAll("#.*", "");
    IntSummaryStatistics numbers =
        entries
            .lines()
            .map(NUMBERED::matcher)
            .filter(Matcher::matches)
            .mapToInt(line -> Integer.parseInt(line.group(1)))
            .summaryStatistics();
    boolean slots = SLOTS.matcher(entries).find() || numbers.getMin() <= MOST_SLOTS;
    if (slots && numbers.getMax() > MOST_SLOTS) {
      throw new UserException(
          "%s: has both slots and the port %d; use HOST slots=N or HOST:PORT throughout"
              .formatted(file, numbers.getMax()));
    }
    return slots;
  }

  /** Number of hosts besides the parameter server. */
  int workers() {
    return spec.job("workers").size();
  }

  /** Whether all are this machine, where nodes need no SSH. */
  boolean areHere() {
    return spec.nodes().stream().map(NodeAddresses::loopback).allMatch(Optional::isPresent);
  }
}
