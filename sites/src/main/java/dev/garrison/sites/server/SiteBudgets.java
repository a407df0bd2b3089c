package dev.garrison.sites.server;

import dev.garrison.cluster.ArrivalWindow;
import dev.garrison.cluster.StepRequest;
import dev.garrison.cluster.wire.PeerText;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What the sites' privacy budgets mean for the run. Any thread. */
final class SiteBudgets {

  private final SitePool.Patience patience;
  private final Seats seats;
  private final SpentSites spent;
  private volatile int declared;

  SiteBudgets(SitePool.Patience patience, Seats seats, SpentSites spent) {
    this.patience = patience;
    this.seats = seats;
    this.spent = spent;
  }

  void tolerate(int f) {
    declared = f;
  }

  List<String> spentNames() {
    return spent.names();
  }

  /** A run without a step has no model to complete, so it keeps waiting. */
  boolean prevent(StepRequest request) {
    return leaveTooFew() ? request.step() > 0 : spent.block(request::includes, needed());
  }

  boolean leaveTooFew() {
    return spent.leaveTooFew(needed(), declared);
  }

  private int needed() {
    return patience.window().map(ArrivalWindow::buffer).orElse(patience.needed());
  }

  String whySpent() {
    return "the run ends at step %d, since too few sites have privacy budget left: a step needs %d, and these say that theirs is spent: %s"
        .formatted(seats.step(), needed(), PeerText.clean(String.join(", ", spent.names())));
  }

  Optional<String> units() {
    Map<String, List<String>> sites = seats.byPrivacyUnit();
    List<String> parts = new ArrayList<>();
    sites.forEach((unit, names) ->
        parts.add("each " + (unit.isEmpty() ? "row" : unit) + " at " + String.join(", ", names)));
    return sites.keySet().stream().allMatch(String::isEmpty)
        ? Optional.empty()
        : Optional.of(String.join(" and ", parts));
  }
}
