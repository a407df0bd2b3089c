package dev.garrison.sites.server;

import com.google.common.collect.ConcurrentHashMultiset;
import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.garrison.sites.federation.Member;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/** Logs what sites do, but so little that none can fill the log. Any thread. */
final class SiteLog {
  private static final Logger LOG = LogManager.getLogger();
  private static final int LINES_PER_MINUTE = 10;
  private static final int MOST_REMARKS = 3;

  private final Multiset<Integer> lines = HashMultiset.create();
  private final Multiset<Integer> remarks = ConcurrentHashMultiset.create();
  private volatile Consumer<String> outcome = line -> {};

  @GuardedBy("this")
  private final Map<Integer, String> latest = new HashMap<>();

  void remarksTo(Consumer<String> listener) {
    outcome = listener;
  }

  /** Logs a site's own warning. Only its first few reach the run's outcome, which has a bound. */
  void remark(Member site, String text) {
    warn(site, text);
    if (remarks.add(site.number(), 1) < MOST_REMARKS) {
      outcome.accept("site " + site.name() + ": " + text);
    }
  }

  /** Leaves out a repetition, as of a site that dials again and again for a seat. */
  synchronized void info(Member site, String event) {
    if (!event.equals(latest.get(site.number())) && mayLog(site.number())) {
      latest.put(site.number(), event);
      LOG.info("site {}: {}", site.name(), event);
    }
  }

  void warn(Member site, String event) {
    if (mayLog(site.number())) {
      LOG.warn("site {}: {}", site.name(), event);
    }
  }

  private synchronized boolean mayLog(int number) {
    return lines.add(number, 1) < LINES_PER_MINUTE;
  }

  synchronized void nextMinute() {
    lines.clear();
  }
}
