package dev.garrison.cluster.remote;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.collect.ImmutableSortedSet;
import com.google.common.net.HostAndPort;
import dev.garrison.cluster.dial.Dialler;
import dev.garrison.cluster.dial.NodeAddress;
import dev.garrison.cluster.tls.TaskId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.apache.logging.log4j.Level;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.core.Appender;
import org.apache.logging.log4j.core.LogEvent;
import org.apache.logging.log4j.core.Logger;
import org.apache.logging.log4j.core.appender.AbstractAppender;
import org.apache.logging.log4j.core.config.Property;
import org.junit.jupiter.api.Test;

class NodeReportsTest {
  @Test
  void eachNewReasonOfAnOutageAndEachConnectionsFirstFaultIsLoggedOnce() {
    List<String> lines = new ArrayList<>();
    Appender appender =
        new AbstractAppender("lines", null, null, false, Property.EMPTY_ARRAY) {
          @Override
          public void append(LogEvent event) {
            lines.add(event.getMessage().getFormattedMessage());
          }
        };
    appender.start();
    Logger log = (Logger) LogManager.getLogger(NodeReports.class);
    Level before = log.getLevel();
    log.addAppender(appender);
    log.setLevel(Level.WARN);
    try {
      Dialler node =
          new Dialler(
              new NodeAddress(new TaskId("workers", 0), HostAndPort.fromParts("127.0.0.1", 1)),
              Optional.empty());
      // A node may start after its server
      new NodeReports(node, ImmutableSortedSet.of(0)).down("Connection refused");
      assertEquals(List.of(), lines);
      NodeReports reports = new NodeReports(node, ImmutableSortedSet.of(0));
      List.of("no route", "no route", "wrong certificate", "no route").forEach(reports::down);
      assertEquals(
          List.of(
              "workers:0 at 127.0.0.1:1: not reached: no route; dialling it again",
              "workers:0 at 127.0.0.1:1: still away: wrong certificate"),
          lines);
      IntStream.range(0, 100).forEach(i -> reports.down("reason " + i));
      assertEquals(10, lines.size());
      lines.clear();
      List.of("one", "two").forEach(reports::malformed);
      reports.ready("a host");
      List.of("three", "four").forEach(reports::malformed);
      assertEquals(
          List.of(
              "workers:0 at 127.0.0.1:1: malformed: one; from now on only counted",
              "workers:0 at 127.0.0.1:1: malformed: three; from now on only counted"),
          lines);
    } finally {
      log.removeAppender(appender);
      log.setLevel(before);
    }
  }
}
