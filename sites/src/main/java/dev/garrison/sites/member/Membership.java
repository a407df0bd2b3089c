package dev.garrison.sites.member;

import dev.garrison.experiments.sites.IndependentRows;
import dev.garrison.experiments.sites.SiteData;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * What all connections of a running site share.
 *
 * @param notices gets whole lines for the member
 */
record Membership(
    SiteHome home,
    SitePolicy policy,
    Consent consent,
    SiteLog log,
    Consumer<String> notices,
    Optional<SiteMetrics> metrics) {
  /** The examples. If the site never trains, all rows of its table are test rows. */
  SiteData data() {
    SiteData data = consent.neverTrains() ? policy.data().forTests() : policy.data();
    return consent.budget().isPresent() ? IndependentRows.of(data) : data;
  }

  Approvals approvals() {
    return new Approvals(home.folder().path());
  }

  /** Logs a line and shows it. */
  void tell(SiteLog.Event kind, String line) {
    log.event(kind, line);
    notices.accept(line + "\n");
  }
}
