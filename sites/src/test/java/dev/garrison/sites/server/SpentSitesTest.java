package dev.garrison.sites.server;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.sites.federation.Member;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class SpentSitesTest {
  private final Seats seats = new Seats(5);
  private final SpentSites spent = new SpentSites(seats, 5);
  private final List<Member> members =
      IntStream.range(0, 5)
          .mapToObj(k -> new Member(k, "s" + k, "t" + k, Instant.MAX, Optional.empty(), false))
          .toList();

  @BeforeEach
  void seatAll() {
    seats.admit(members);
    members.forEach(member -> seats.take(member.number(), member, 0));
  }

  @Test
  void liarsCannotEndARunWhileOthersAreOnlyAbsent() {
    IntStream.range(0, 5).forEach(seats::left);
    spent.joined(members.get(0), true);
    spent.left(members.get(1), "", true);
    spent.left(members.get(2), "it has sent 3 updates", false);
    assertFalse(spent.leaveTooFew(3, 2));
    assertTrue(spent.block(seat -> seat < 4, 3), "a step that has drawn both");
    spent.left(members.get(2), "its privacy budget is spent: it has used", false);
    assertTrue(spent.leaveTooFew(3, 2));
    spent.joined(members.get(2), false);
    assertFalse(spent.leaveTooFew(3, 2), "a raised budget");
  }

  @Test
  void anEmptySeatIsGivenUpOnlyOnTheWordOfAnHonestSite() {
    seats.admit(members.subList(0, 3));
    spent.joined(members.get(4), true);
    spent.joined(members.get(0), true);
    assertFalse(spent.leaveTooFew(3, 1));
    spent.joined(members.get(1), true);
    assertTrue(spent.leaveTooFew(3, 1));
  }
}
