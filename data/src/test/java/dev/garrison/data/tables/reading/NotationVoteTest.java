package dev.garrison.data.tables.reading;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableMultiset;
import com.google.common.collect.Multisets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NotationVoteTest {
  /** Returns every vote in which at least one source is undecided. */
  private static List<NotationVote> votesOf(int sources) {
    List<NotationVote> votes = new ArrayList<>();
    for (int first = 0; first < sources; first++) {
      for (int second = 0; first + second < sources; second++) {
        votes.add(
            new NotationVote(
                ImmutableMultiset.<Convention>builder()
                    .addCopies(Convention.FIRST, first)
                    .addCopies(Convention.SECOND, second)
                    .addCopies(Convention.OPEN, sources - first - second)
                    .build()));
      }
    }
    return votes;
  }

  @ParameterizedTest
  @CsvSource({
    "true,PLAUSIBLE",
    "true,DOUBTFUL",
    "true,OFF_SCALE",
    "false,PLAUSIBLE",
    "false,DOUBTFUL",
    "false,OFF_SCALE"
  })
  void fewerSourcesThanTheMarginNeverChangeTheResult(boolean ofSchema, NotationVote.Fit fit) {
    NotationVote.Presumption presumed =
        new NotationVote.Presumption(Convention.FIRST, ofSchema, fit);
    for (int sources = 2; sources <= 10; sources++) {
      List<NotationVote> votes = votesOf(sources);
      for (NotationVote before : votes) {
        assertTrue(
            before.votes().contains(Convention.SECOND)
                || before.margin(presumed) >= presumed.quorum());
        for (NotationVote after : votes) {
          if (Multisets.difference(before.votes(), after.votes()).size()
              < before.margin(presumed)) {
            assertEquals(Convention.FIRST, after.settle(presumed), () -> before + " to " + after);
          }
        }
      }
    }
  }
}
