package dev.garrison.spark;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RelayTest {
  @Test
  void onlyTheLatestAttemptWithTheSlotsTokenIsHeard(@TempDir Path folder) throws IOException {
    Files.createDirectory(folder.resolve(".garrison-spark"));
    Meeting meeting = new Meeting(folder);
    Relay.Desk desk = new Relay.Desk(meeting, 2);
    Relay.Ticket own = desk.tickets().get(0);
    String[] honest = {"key", "address"};
    String[] other = {"other", "elsewhere"};
    assertEquals(2, desk.answer(new Relay.Post(own, 5, honest)).length);
    assertEquals(0, desk.answer(new Relay.Post(own, 4, other)).length);
    assertEquals(
        0,
        desk.answer(new Relay.Post(new Relay.Ticket(0, desk.tickets().get(1).token()), 9, other))
            .length);
    assertArrayEquals(honest, meeting.read(Meeting.fromNode(0)));
  }
}
