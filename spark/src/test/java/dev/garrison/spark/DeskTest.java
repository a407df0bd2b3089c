package dev.garrison.spark;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DeskTest {
  @Test
  void onlyTheLatestAttemptWithTheSlotsTokenIsHeard(@TempDir Path folder) throws IOException {
    Files.createDirectory(folder.resolve(".garrison-spark"));
    Meeting meeting = new Meeting(folder);
    String[] honest = {"key", "address"};
    String[] other = {"other", "elsewhere"};
    Desk.Ticket own;
    try (Desk desk = new Desk(meeting, 2, true)) {
      own = desk.tickets().get(0);
      assertEquals(2, Desk.ask(own, 5, honest).length);
      assertEquals(0, Desk.ask(own, 4, other).length);
      assertEquals(
          0, Desk.ask(new Desk.Ticket(0, desk.tickets().get(1).token(), true), 9, other).length);
    }
    assertEquals(0, Desk.ask(own, 6, other).length);
    assertArrayEquals(honest, meeting.read(Meeting.fromNode(0)));
  }
}
