package dev.garrison.compare.redteam;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.Lists;
import com.google.common.collect.Maps;
import java.util.List;
import org.junit.jupiter.api.Test;

class AttackTableTest {
  private static final List<Row> ROWS =
      Row.of(
          List.of("none", "input-corruption", "nan"),
          List.of(
              Trials.of("none", 1, 0.9),
              Trials.of("none", 2, 0.8),
              Trials.of("input-corruption", 1, 0.7),
              Trials.of("nan", 1, 0.6),
              Trials.diverged("nan", 2)));

  private static String text(List<Row> rows, int seeds, int width) {
    return AttackTable.text(
        rows,
        seeds,
        Maps.toMap(Lists.transform(rows, Row::attack), name -> "does its work"),
        width);
  }

  @Test
  void showsEverythingWhereThereIsRoom() {
    assertEquals(
        """
        attack              mean      sd   worst
        none              0.8500  0.0707  0.8000  does its work
        input-corruption  0.7000       -  0.7000  (1 of 2 seeds) does its work
        nan               0.3000  0.4243  0.0000  (diverged 1/2) does its work
        """,
        text(ROWS, 2, 90));
  }

  @Test
  void oneSeedHasNoSpread() {
    assertEquals(
        """
        attack   final
        none    0.9000  does its work
        """,
        text(Row.of(List.of("none"), List.of(Trials.of("none", 1, 0.9))), 1, 80));
  }

  @Test
  void leavesOutWhatMattersLeastWhereItIsNarrow() {
    assertEquals(
        """
        attack              mean   worst
        none              0.8500  0.8000
        input-corruption  0.7000  0.7000
        nan               0.3000  0.0000
        """,
        text(ROWS, 2, 34));
    assertTrue(text(ROWS, 2, 62).contains("  (diverged 1/2) does~\n"), text(ROWS, 2, 62));
    for (int width = 20; width < 100; width++) {
      int room = width;
      String text = text(ROWS, 2, width);
      assertTrue(text.lines().allMatch(line -> line.length() <= room), text);
      assertTrue(text.contains("mean"), text);
    }
  }

  @Test
  void tellsApartNamesThatDifferOnlyAfterTheCut() {
    String old = "backdoor,target:yes,columns:(age=99)";
    String young = "backdoor,target:yes,columns:(age=18)";
    assertEquals(
        """
        attack                           final
        #1:backdoor,target:yes,column~  0.7000  does its work
        #2:backdoor,target:yes,column~  0.9000  does its work
        #1:backdoor,target:yes,columns:(age=18)
        #2:backdoor,target:yes,columns:(age=99)
        """,
        text(
            Row.of(List.of(young, old), List.of(Trials.of(old, 1, 0.9), Trials.of(young, 1, 0.7))),
            1,
            80));
  }

  @Test
  void countsStepsWithoutAnUpdate() {
    Trial skipping = new Trial(new TrialKey("silent", 1), 0.1, 0.1, false, 300, 1);
    assertEquals(
        "skipped 300", AttackTable.remarks(Row.of(List.of("silent"), List.of(skipping)).get(0), 1));
  }
}
