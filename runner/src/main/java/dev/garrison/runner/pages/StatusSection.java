package dev.garrison.runner.pages;

import dev.garrison.results.records.RunStatus;
import java.util.ArrayList;
import java.util.List;

/** What a live page says about its server. */
final class StatusSection {
  private StatusSection() {}

  static void add(Html page, RunStatus status) {
    if (status.state().isHealthy()) {
      page.lead(status.text());
    } else {
      page.alarm(status.text());
    }
    if (status.state() == RunStatus.State.DEAD) {
      page.note(
          "The rest of this page, the sites' presence included, is as the server last recorded it.");
    }
  }

  /** The page of a run that has no records yet. */
  static Html page(RunStatus status) {
    Html page = new Html("A federation's run");
    add(page, status);
    List<List<String>> rows = new ArrayList<>();
    status.sites().present().forEach(name -> rows.add(List.of(name, "present")));
    for (String name : status.sites().absent()) {
      rows.add(List.of(name, status.notes().getOrDefault(name, "not joined")));
    }
    page.table("Sites", List.of("site", "status"), rows);
    return page;
  }
}
