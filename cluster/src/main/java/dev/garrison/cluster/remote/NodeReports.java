package dev.garrison.cluster.remote;

import com.google.common.base.Joiner;
import com.google.common.collect.ImmutableSortedSet;
import dev.garrison.cluster.dial.Reasons;
import dev.garrison.cluster.dial.Route;
import java.util.HashSet;
import java.util.Set;
import org.apache.logging.log4j.Level;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/** Logs what happens to a node, each event once, so that the log stays readable. */
final class NodeReports {
  private static final Logger LOG = LogManager.getLogger();

  /** Refusals that are logged: a node could fill the log with ever new reasons. */
  private static final int MOST_REFUSALS = 5;

  /** The same for the reasons of one outage. */
  private static final int MOST_REASONS = 10;

  /** Why the server ends the connection to a node that has refused. */
  static final String REFUSED = "refused";

  private final Route node;
  private final ImmutableSortedSet<Integer> workers;
  private final Set<Integer> failed = new HashSet<>();
  private final Set<String> outage = new HashSet<>();
  private boolean everReady;
  private boolean malformed;
  private boolean drifted;
  private boolean fellBack;
  private String refusal = "";
  private int refusals;

  /**
   * @param workers hosted there
   */
  NodeReports(Route node, ImmutableSortedSet<Integer> workers) {
    this.node = node;
    this.workers = workers;
  }

  /** The node takes part from now on. */
  synchronized void ready(String host) {
    if (!everReady) {
      LOG.info("{}: ready ({})", node, host);
    } else {
      LOG.info("{}: back", node);
    }
    everReady = true;
    outage.clear();
    malformed = false;
    drifted = false;
    refusal = "";
    refusals = 0;
    failed.clear();
  }

  /** The node computes without oneDNN. */
  synchronized void fellBack() {
    if (!fellBack) {
      LOG.info("{}: oneDNN failed its check there, so it computes without, which is slower", node);
    }
    fellBack = true;
  }

  synchronized boolean hasFallenBack() {
    return fellBack;
  }

  /** The node cannot be reached, or was lost. Each new reason is logged. */
  synchronized void down(String reason) {
    if (reason.equals(REFUSED) || outage.size() >= MOST_REASONS || !outage.add(reason)) {
      return;
    }
    Level level = Reasons.isAbsence(reason) ? Level.INFO : Level.WARN;
    if (outage.size() > 1 || !refusal.isEmpty()) {
      LOG.log(level, "{}: still away: {}", node, reason);
    } else if (everReady) {
      LOG.warn("{}: lost{}: {}; dialling it again", node, without(), reason);
    } else {
      LOG.log(level, "{}: not reached: {}; dialling it again", node, reason);
    }
  }

  /** The node does not take part. */
  synchronized void refused(String reason) {
    if (!refusal.equals(reason) && refusals < MOST_REFUSALS) {
      refusals++;
      LOG.warn("{}: refuses: {}", node, reason);
    }
    refusal = reason;
  }

  /** Something that the node sent was counted as malformed. */
  synchronized void malformed(String problem) {
    if (!malformed) {
      LOG.warn("{}: malformed: {}; from now on only counted", node, problem);
    }
    malformed = true;
  }

  /** The node's parameters differed from the server's and are sent again. */
  synchronized void drifted() {
    if (!drifted) {
      LOG.info(
          "{}: its parameters had drifted, they are sent in full; from now on only counted", node);
    }
    drifted = true;
  }

  /** A worker of the node could not compute. */
  synchronized void failed(int worker, String problem) {
    if (failed.size() <= workers.size() && failed.add(worker)) {
      LOG.warn("{}: worker {} failed: {}", node, worker, problem);
    }
  }

  private String without() {
    return workers.isEmpty() ? "" : ", and with it workers " + Joiner.on(", ").join(workers);
  }
}
