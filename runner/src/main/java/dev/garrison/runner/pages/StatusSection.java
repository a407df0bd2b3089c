package dev.garrison.runner.pages;

import dev.garrison.results.records.RunStatus;
import java.util.List;
import java.util.stream.Stream;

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
    page.table(
        "Sites",
        List.of("site", "status"),
        Stream.concat(
                status.sites().present().stream()
                    .map(name -> List.of(Html.text(name), Html.text("present"))),
                status.sites().absent().stream()
                    .map(
                        name ->
                            List.of(
                                Html.text(name),
                                Html.text(status.notes().getOrDefault(name, "not joined")))))
            .toList());
    return page;
  }
}
