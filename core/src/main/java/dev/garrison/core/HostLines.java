package dev.garrison.core;

import com.google.common.base.CharMatcher;
import dev.garrison.core.internal.Escape;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A file with a host on each line. Blank lines and comments are skipped. Immutable. */
final class HostLines {
  private static final int MAX_NODES = 100_000;
  private static final Pattern SLOTS =
      Pattern.compile(
          "([^\\s:]+)(?:(?::|\\s+slots\\s*=\\s*)([0-9]{1,4}))?(?:\\s+max[-_]slots\\s*=\\s*[0-9]+)?");

  private final String source;
  private final String text;

  /**
   * @param source begins each message
   */
  HostLines(String source, String text) {
    this.source = source;
    this.text = text;
  }

  /** Lines of the form {@code HOST} or {@code HOST:PORT}. */
  List<String> addresses() {
    return hosts(line -> List.of(checked(line)));
  }

  /** The host of each slot, in Open MPI's or MPICH's form. */
  List<String> slots() {
    return hosts(
        line -> {
          Matcher slots = SLOTS.matcher(line);
          if (!slots.matches()) {
            throw new UserException(
                "expected HOST, HOST slots=N or HOST:N, got \"%s\""
                    .formatted(Escape.excerpt(line)));
          }
          return Collections.nCopies(
              slots.group(2) == null ? 1 : Integer.parseInt(slots.group(2)),
              checked(slots.group(1)));
        });
  }

  private static String checked(String host) {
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
      String line = lines.next().replaceFirst("#.*", "");
      String entry = CharMatcher.whitespace().trimAndCollapseFrom(line, ' ');
      try {
        hosts.addAll(entry.isEmpty() ? List.of() : ofLine.apply(entry));
        if (hosts.size() > MAX_NODES) {
          throw new UserException("more nodes than the limit of " + MAX_NODES);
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
