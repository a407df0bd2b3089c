package dev.garrison.tools.site;

import com.google.common.base.Ascii;
import com.google.common.collect.ImmutableMap;
import dev.garrison.cluster.wire.PeerText;
import dev.garrison.compare.output.TextTable;
import dev.garrison.core.cli.Arguments;
import dev.garrison.sites.member.Approvals;
import dev.garrison.sites.member.LogSummary;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.stream.Stream;

/** {@code garrison site approve} and {@code log}, for the home of a Java or Python site. */
final class HomeActions {
  private final Arguments given;
  private final Path home;

  HomeActions(Arguments given) {
    this.given = given;
    home = SiteOptions.HOME.required(given, "name the site's home");
  }

  void approve() throws IOException {
    Approvals approvals = new Approvals(home);
    if (given.operands().size() > 1) {
      String id = given.operands().get(1);
      approvals.approve(id);
      System.out.println("approved task " + id + "; a waiting site now joins its run");
      return;
    }
    ImmutableMap<String, String> pending = approvals.pending();
    if (pending.isEmpty()) {
      System.out.println("no task is waiting");
    }
    pending.forEach((id, text) ->
        System.out.printf(
            "%s%nto accept it: garrison site approve %s --home %s%n", text.strip(), id, home));
  }

  void log() throws IOException {
    LogSummary log = LogSummary.read(home);
    print(
        List.of("time", "run", "event", "details"),
        log.events().stream()
            .map(event ->
                List.of(time(event.time()), run(event.run()), event.kind(), event.text())));
    print(
        List.of("run", "sent", "times", "bytes", "first", "last"),
        log.sends().stream()
            .map(sends ->
                List.of(
                    run(sends.run()),
                    sends.kind(),
                    Long.toString(sends.count()),
                    Long.toString(sends.bytes()),
                    time(sends.first()),
                    time(sends.last()))));
    System.out.printf(
        "in all: updates=%s bytes=%s%n",
        log.updates(), log.sends().stream().mapToLong(LogSummary.Sends::bytes).sum());
    if (log.unreadable() > 0) {
      System.out.println("lines that are cut off or damaged, and not counted: " + log.unreadable());
    }
  }

  private static void print(List<String> columns, Stream<List<String>> rows) {
    List<List<String>> safe = rows.map(row -> row.stream().map(PeerText::clean).toList()).toList();
    if (!safe.isEmpty()) {
      System.out.println(new TextTable(columns, safe).in(TextTable.Format.TEXT));
    }
  }

  private static String time(Instant time) {
    return time.truncatedTo(ChronoUnit.SECONDS).toString();
  }

  private static String run(String id) {
    return id.isEmpty() ? "-" : Ascii.truncate(id, 8, "");
  }
}
