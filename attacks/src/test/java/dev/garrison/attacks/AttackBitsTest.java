package dev.garrison.attacks;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.garrison.aggregators.Cohort;
import dev.garrison.aggregators.kernels.ColumnBlocks;
import dev.garrison.aggregators.space.Row;
import dev.garrison.aggregators.space.RowSpace;
import dev.garrison.core.Stateful;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Pins the bits of forged rows and of checkpoints on the heap, on which runs' checksums rest. */
class AttackBitsTest {
  private static final int D = ColumnBlocks.COLUMNS + 75;
  private static final int STEPS = 5;

  /** At this step, one honest value is not finite. */
  private static final int HOSTILE_STEP = 3;

  @ParameterizedTest
  @Tag("long")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          resonance | -2142255566 | 1229213319 | 511355297
          shrink-ascent | 1273664862 | 576414635 | 1059227208
          hidden-label-flip | -1183502810 | 246299365 | 2103064584
          huge | 659971136 | 659971136 | 659971136
          influence | 1501658889 | 1986431368 | 268706808
          absent-class | -344571055 | -1558932693 | -2062116268
          ascent | -276264343 | 1544844653 | 833193173
          shrink | 735106601 | 1132901907 | 2105548143
          rewind | 1568625235 | -1452550739 | -1116635483
          drift | -563445878 | -1334205340 | 1411360520
          rop | 318175446 | -1293540714 | 1441429078
          rop,pi:0.3,angle:100,distinct:true | -957894143 | 1633830239 | 2129263833
          mimic | 1188676907 | 1188676907 | 1188676907
          mimic,distinct:true | 1188676917 | 1188676917 | 1188676917
          nan | 870240256 | 870240256 | 870240256
          saved-label-flip,period:4 | 593188124 | -1580326538 | 1661466358
          hidden-backdoor,columns:(2=9),target:1 | -912490520 | 1859597328 | -1469501269
          hidden-backdoor,columns:(2=9),target:1,first:1,every:2 | -1747577562 | 494270466 | 1090468514
          hidden-backdoor,columns:(2=9),target:1,blind:true | -699859425 | 1509478673 | 526652797
          late-resonance,period:4,steps:2 | -901163455 | -1847516532 | 1939817184
          late-ascent,period:4,steps:2 | -593329450 | 1887486812 | -1412656655
          little | 648721504 | 648721504 | 648721504
          empire | -656318208 | -656318208 | -656318208
          reverse | 1553318144 | 1553318144 | 1553318144
          sign-flip | 1147772544 | 1147772544 | 1147772544
          sum-cancel | -68787456 | -68787456 | -68787456
          min-max | -421851104 | -421851104 | -421851104
          min-max,direction:sign | 989773408 | 989773408 | 989773408
          min-sum | 465483488 | 465483488 | 465483488
          min-sum,direction:unit | -334100608 | -334100608 | -334100608
          optimal-little | -908770648 | -987818936 | -1421518424
          optimal-empire | -127680060 | 839759252 | 1307729256
          anti-cge | 1159659360 | 1159659360 | 1159659360
          edge-case | -73493696 | -73493696 | -73493696
          constant | -757149696 | -757149696 | -757149696
          zero | 736022528 | 736022528 | 736022528
          inf | 1004457984 | 1004457984 | 1004457984
          sparse,fence:iqr | -1540755488 | -1540755488 | -1540755488
          sparse-opt | 1595358752 | 1595358752 | 1595358752
          adaptive | 1537503642 | 1537503642 | 1537503642
          bulyan-attack | 700390664 | 700390664 | -71742168
          lasa-attack | -1390790592 | -1390790592 | -1390790592
          optimal-little,columns:64 | -908770648 | -987818936 | -135836788
          """)
  void keepsItsBits(String attack, int recommended, int anchored, int mixed) {
    List<Integer> found = new ArrayList<>();
    for (String defence : List.of(AttackedRun.RECOMMENDED, "anchored", "nnm trimmed-mean")) {
      found.add(hash(new AttackedRun(attack, defence, RowSpace.heap(), new Cohort(7, 2), D)));
    }
    assertEquals(List.of(recommended, anchored, mixed), found, attack);
  }

  private static int hash(AttackedRun run) {
    List<Object> parts = new ArrayList<>();
    for (int step = 0; step < STEPS; step++) {
      float[][] honest = run.draw(step);
      if (step == HOSTILE_STEP) {
        honest[1][9] = Float.POSITIVE_INFINITY;
      }
      run.receive(honest);
      run.step(step);
      parts.add(Arrays.deepHashCode(Row.valuesOf(run.forged)));
      if (run.attack instanceof Stateful stateful) {
        new TreeMap<>(stateful.state())
            .forEach((name, values) -> parts.add(List.of(name, Arrays.hashCode(values))));
      }
    }
    parts.add(run.known.runs());
    return parts.hashCode();
  }
}
