package dev.garrison.core;

import com.google.common.base.CharMatcher;
import dev.garrison.core.text.Escape;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IntSummaryStatistics;
import java.util.Iterator;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A file with a host on each line. Blank lines and comments are skipped. In {@code HOST:N}, the
 * number is a port, or for MPICH a number of slots. Immutable.
 *
 * @param source begins each message
 */
record HostLines(String source, String text) {
  /** A number up to this counts slots. A greater one is a port, unless the user says otherwise. */
  private static final int USUAL_SLOTS = 64;

  /** From here on, a number is a port, whatever the user says. */
  private static final int USUAL_PORTS = 1024;

  private static final Pattern NUMBERED = Pattern.compile("[^\\s:]+:([1-9][0-9]{0,4})");
  private static final Pattern NAMED_SLOTS = Pattern.compile("slots\\s*=");
  private static final Pattern SLOTS =
      Pattern.compile(
          "([^\\s:]+)(?:(?::|\\s+slots\\s*=\\s*)([0-9]{1,4}))?(?:\\s+max[-_]slots\\s*=\\s*[0-9]+)?");
  private static final Pattern WITH_USER = Pattern.compile("([^\\s@]+)@\\S.*");

  /**
   * Whether the lines count slots, judging by their numbers.
   *
   * @throws UserException if some count slots and others name ports
   */
  boolean hasSlots() {
    List<String> entries = text.lines().map(HostLines::entry).toList();
    IntSummaryStatistics numbers =
        entries.stream().mapToInt(HostLines::number).filter(n -> n > 0).summaryStatistics();
    boolean slots =
        entries.stream().anyMatch(NAMED_SLOTS.asPredicate()) || numbers.getMin() <= USUAL_SLOTS;
    if (slots && numbers.getMax() > USUAL_SLOTS) {
      throw new UserException(
          "%s: has both slots and the port %d; use HOST slots=N or HOST:PORT throughout"
              .formatted(source, numbers.getMax()));
    }
    return slots;
  }

  /** Lines of the form {@code HOST} or {@code HOST:PORT}. */
  List<String> addresses() {
    return hosts(line -> {
      int number = number(line);
      if (number > 0 && number <= USUAL_SLOTS) {
        throw new UserException(
            "\"%s\" is MPICH's form for %d slots, and @FILE reads ports; write hostfile:FILE"
                .formatted(Escape.excerpt(line), number));
      }
      return List.of(checked(line));
    });
  }

  /** The host of each slot, in Open MPI's or MPICH's form. */
  List<String> slots() {
    return hosts(line -> {
      if (number(line) >= USUAL_PORTS) {
        throw new UserException(
            "\"%s\" names a port, and hostfile:FILE reads slots; write @FILE"
                .formatted(Escape.excerpt(line)));
      }
      Matcher slots = SLOTS.matcher(line);
      if (!slots.matches()) {
        throw new UserException(
            "expected HOST, HOST slots=N or HOST:N, got \"%s\"".formatted(Escape.excerpt(line)));
      }
      return Collections.nCopies(
          slots.group(2) == null ? 1 : Integer.parseInt(slots.group(2)), checked(slots.group(1)));
    });
  }

  /** The N of {@code HOST:N}, or 0. */
  private static int number(String entry) {
    Matcher numbered = NUMBERED.matcher(entry);
    return numbered.matches() ? Integer.parseInt(numbered.group(1)) : 0;
  }

  private static String entry(String line) {
    return CharMatcher.whitespace().trimAndCollapseFrom(line.replaceFirst("#.*", ""), ' ');
  }

  private static String checked(String host) {
    Matcher user = WITH_USER.matcher(host);
    if (user.matches()) {
      throw new UserException(
          "\"%s\" is SSH's form USER@HOST; name only the host, and give garrison deploy --ssh 'ssh -l %s'"
              .formatted(Escape.excerpt(host), Escape.excerpt(user.group(1))));
    }
    try {
      NodeAddresses.parseOrFree(host, 0);
      return host;
    } catch (UserException e) {
      throw host.contains("slots") ? e.withRemedy("hostfile:FILE reads slots") : e;
    }
  }

  private List<String> hosts(Function<String, List<String>> ofLine) {
    List<String> hosts = new ArrayList<>();
    Iterator<String> lines = text.lines().iterator();
    for (int number = 1; lines.hasNext(); number++) {
      String line = lines.next();
      String entry = entry(line);
      try {
        hosts.addAll(entry.isEmpty() ? List.of() : ofLine.apply(entry));
        if (hosts.size() > ClusterSpec.MAX_NODES) {
          throw new UserException("more nodes than the limit of " + ClusterSpec.MAX_NODES);
        }
      } catch (UserException e) {
        throw new UserException(
            "%s: %s (line %d, column %d)"
                .formatted(
                    source,
                    e.getMessage(),
                    number,
                    CharMatcher.whitespace().negate().indexIn(line) + 1),
            e);
      }
    }
    return hosts;
  }
}
