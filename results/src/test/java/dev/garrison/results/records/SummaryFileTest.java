package dev.garrison.results.records;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableMap;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tensorflow.proto.Event;
import org.tensorflow.proto.SessionLog;
import org.tensorflow.proto.Summary;

class SummaryFileTest {
  @TempDir private Path folder;

  @Test
  void writesEventsThatTensorBoardReads() throws IOException {
    Path run = folder.resolve("new/run");
    try (SummaryFile summaries = new SummaryFile(run, Optional.of(run), 5)) {
      summaries.scalars(6, ImmutableMap.of("loss", 2.5f, "distance/worker-3", Float.NaN));
      summaries.scalars(7_000_000_000L, ImmutableMap.of("loss", -1.25f));
    }
    List<Event> events = EventRecords.read(only(run));
    assertEquals(5, events.size(), events.toString());
    assertEquals("brain.Event:2", events.get(0).getFileVersion());
    assertEquals(SessionLog.SessionStatus.START, events.get(1).getSessionLog().getStatus());
    assertEquals(6, events.get(1).getStep());
    check(events.get(2), 6, "loss", 2.5f);
    check(events.get(3), 6, "distance/worker-3", Float.NaN);
    check(events.get(4), 7_000_000_000L, "loss", -1.25f);
  }

  @Test
  void bringsEveryCallIntoTheFile() throws IOException {
    try (SummaryFile summaries = new SummaryFile(folder, Optional.of(folder), 0)) {
      summaries.scalars(1, ImmutableMap.of("loss", 1f));
      assertEquals(3, EventRecords.read(only(folder)).size());
      summaries.scalars(2, ImmutableMap.of("loss", 1f));
      assertEquals(4, EventRecords.read(only(folder)).size());
    }
  }

  @Test
  void filesOfOneSecondAreReadInTheOrderInWhichTheyWereStarted() throws IOException {
    for (int step = 0; step < 12; step++) {
      write(folder, folder, step - 1, step);
    }
    assertEquals(
        LongStream.range(0, 12).boxed().toList(),
        EventRecords.curves(folder).get("loss").stream().map(Point::step).toList());
  }

  @Test
  void isNotMixedUpWithAnotherOne() throws IOException {
    Path other = folder.resolve("other");
    Path one = folder.resolve("one");
    try (SummaryFile first = new SummaryFile(one, Optional.of(one), 0);
        SummaryFile second = new SummaryFile(other, Optional.of(other), 0)) {
      first.scalars(1, ImmutableMap.of("first", 1f));
      second.scalars(2, ImmutableMap.of("second", 2f));
    }
    check(EventRecords.read(only(one)).get(2), 1, "first", 1);
    check(EventRecords.read(only(other)).get(2), 2, "second", 2);
  }

  @Test
  void aRunThatGoesOnForgetsTheStepsThatComeAgain() throws IOException {
    Path run = folder.resolve("run");
    Path board = folder.resolve("board");
    Path other = folder.resolve("other");
    write(board, run, -1, 1, 5, 3, 9);
    write(board, other, -1, 9);

    write(board, run, 4, 5, 6);

    // The evaluation of step 3 came after the summary of step 5; the other run is left alone.
    assertEquals(
        List.of(1L, 3L, 5L, 6L, 9L),
        EventRecords.curves(board).get("loss").stream().map(Point::step).sorted().toList());
    assertEquals(List.of(), list(board, "events\\.tmp|\\..*"));
  }

  @Test
  void filesInTheRunsFolderAreItsOwnAlsoWhenItWasMovedAndOneWasCut() throws IOException {
    Path before = folder.resolve("before");
    write(before, before, -1, 1, 2, 3);
    Path run = Files.move(before, folder.resolve("after"));
    Path file = only(run);
    byte[] bytes = Files.readAllBytes(file);
    Files.write(file, Arrays.copyOf(bytes, bytes.length - 5));

    write(run, run, 1, 2);

    assertEquals(List.of(new Point(1, 1), new Point(2, 2)), EventRecords.curves(run).get("loss"));
  }

  @Test
  void aRunWithoutAFolderLeavesEverythingAlone() throws IOException {
    write(folder, folder.resolve("run"), -1, 1, 2);
    new SummaryFile(folder, Optional.empty(), -1).close();
    write(folder, folder.resolve("other"), -1, 3);
    assertEquals(3, EventRecords.curves(folder).get("loss").size());
  }

  @Test
  void aPartlyWrittenStepGainsOnlyItsMissingPoints() throws IOException {
    write(folder, folder, -1, 5);
    try (SummaryFile resumed = new SummaryFile(folder, Optional.of(folder), 5)) {
      resumed.scalarsIfAbsent(5, ImmutableMap.of("loss", 9f, "auc", 0.5f));
    }
    assertEquals(
        ImmutableMap.of("loss", List.of(new Point(5, 5)), "auc", List.of(new Point(5, 0.5f))),
        EventRecords.curves(folder));
  }

  private static void write(Path to, Path run, long lastStep, long... steps) throws IOException {
    try (SummaryFile summaries = new SummaryFile(to, Optional.of(run), lastStep)) {
      for (long step : steps) {
        summaries.scalars(step, ImmutableMap.of("loss", (float) step));
      }
    }
  }

  private static List<Path> list(Path folder, String name) throws IOException {
    try (Stream<Path> files = Files.list(folder)) {
      return files.filter(file -> file.getFileName().toString().matches(name)).toList();
    }
  }

  private static void check(Event event, long step, String tag, float value) {
    assertEquals(step, event.getStep());
    assertTrue(event.getWallTime() > 1.6e9, event.toString());
    Summary.Value only = event.getSummary().getValue(0);
    assertEquals(tag, only.getTag());
    assertEquals(Summary.Value.ValueCase.SIMPLE_VALUE, only.getValueCase());
    assertEquals(value, only.getSimpleValue());
  }

  private static Path only(Path folder) throws IOException {
    try (Stream<Path> files = Files.list(folder)) {
      List<Path> found = files.toList();
      assertEquals(1, found.size(), found.toString());
      String name = found.get(0).getFileName().toString();
      assertTrue(name.matches("events\\.out\\.tfevents\\..*\\.v2"), name);
      return found.get(0);
    }
  }
}
