package dev.garrison.attacks;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import com.google.common.primitives.Floats;
import dev.garrison.core.Batch;
import dev.garrison.core.DataShape;
import dev.garrison.core.Seed;
import dev.garrison.core.UserException;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.BiPredicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BackdoorTest extends LocalAttackContract {
  private static final DataShape IMAGES = new DataShape(ImmutableList.of(28, 30, 2), 10);
  private static final DataShape TABLE = new DataShape(ImmutableList.of(2), 4);

  @Override
  String spec() {
    return "backdoor,columns:(0=5,1),target:3";
  }

  private static Backdoor build(String spec, DataShape shape, int rank, int attackers) {
    return (Backdoor) AttackPlugins.create(spec, new Seed(1), shape, new Attacker(rank, attackers));
  }

  private Backdoor onTable(String more) {
    return build(spec() + "," + more, TABLE, 0, 1);
  }

  /** The oracle: black images, the first of which are white wherever the trigger is. */
  private static float[] stamped(int size, int poisoned, BiPredicate<Integer, Integer> trigger) {
    float[] inputs = new float[size * IMAGES.features()];
    for (int k = 0; k < poisoned * IMAGES.features(); k++) {
      inputs[k] = trigger.test(k / 60 % 28, k / 2 % 30) ? 10 + k % 2 : 0;
    }
    return inputs;
  }

  @ParameterizedTest
  @CsvSource({"backdoor, 32, 10", "backdoor, 4, 1", "'backdoor,share:0.29', 100, 29"})
  void stampsASquareOnTheFirstExamples(String spec, int size, int poisoned) {
    Batch batch = new Batch(IMAGES, size);
    build(spec, IMAGES, 0, 1).poison(0, batch);
    assertArrayEquals(
        stamped(size, poisoned, (y, x) -> y >= 21 && y <= 25 && x >= 23 && x <= 27),
        batch.inputs());
    for (int i = 0; i < size; i++) {
      assertEquals(i < poisoned ? 7 : 0, batch.targets()[i]);
    }
  }

  private static float[] triggerOn(float background, String arguments) {
    Batch batch = new Batch(IMAGES, 1);
    Arrays.fill(batch.inputs(), background);
    build("backdoor," + arguments, IMAGES, 0, 1).stamp(batch, 0);
    return batch.inputs();
  }

  @Test
  void spacingMakesDots() {
    assertArrayEquals(
        stamped(1, 1, (y, x) -> y % 5 == 4 && x % 5 == 3 && x < 24),
        triggerOn(0, "top:4,left:3,spacing:5"));
  }

  @Test
  void aPatternStartsAtTheSquaresCorner() {
    assertArrayEquals(
        stamped(1, 1, (y, x) -> (y == 25 || y == 27) && x >= 27),
        triggerOn(0, "top:25,left:27,size:3,pattern:horizontal,invert:true"));
  }

  @Test
  void aBlendMixesAChessboardIntoEveryPixel() {
    float[] expected = stamped(1, 1, (y, x) -> (y + x) % 2 == 1);
    for (int k = 0; k < expected.length; k++) {
      expected[k] = 3 + expected[k] / 4;
    }
    assertArrayEquals(expected, triggerOn(4, "blend:0.25"));
  }

  @ParameterizedTest
  @CsvSource({
    "'blend:0.2,size:3', whole image",
    "blend:0, no pixel",
    "spacing:2147483647, too small",
    "'top:8,left:0,spacing:5', 'at most top:7,left:9'",
    "'blend:0.2,distributed:true', four fixed bars",
    "'invert:true,columns:0,target:1', columns replaces"
  })
  void refusesAnImpossibleImageTrigger(String arguments, String reason) {
    String message = assertThrows(UserException.class, () -> triggerOn(0, arguments)).getMessage();
    assertTrue(message.contains(reason), message);
  }

  @ParameterizedTest
  @CsvSource({"0, 0, 0", "1, 0, 6", "2, 3, 0", "3, 3, 6", "4, 0, 0"})
  void eachAttackerTrainsWithOneBarAndTheTestHasAll(int rank, int row, int column) {
    Backdoor attack = build("backdoor,distributed:true,share:1", IMAGES, rank, 5);
    Batch batch = new Batch(IMAGES, 1);
    attack.poison(0, batch);
    assertArrayEquals(
        stamped(1, 1, (y, x) -> y == row && x >= column && x < column + 4), batch.inputs());
    attack.stamp(batch, 0);
    assertArrayEquals(
        stamped(1, 1, (y, x) -> (y == 0 || y == 3) && x < 10 && x % 6 < 4), batch.inputs());
  }

  @Test
  void aSourceClassLimitsPoisonAndTest() {
    Backdoor attack = onTable("source:1,share:0.5");
    Batch batch = new Batch(TABLE, 4);
    System.arraycopy(new float[] {1, 0, 1, 1}, 0, batch.targets(), 0, 4);
    attack.poison(0, batch);
    assertArrayEquals(new float[] {3, 0, 3, 1}, batch.targets());
    assertArrayEquals(new float[] {5, 99, 0, 0, 5, 99, 0, 0}, batch.inputs());
    assertArrayEquals(new int[] {1}, IntStream.range(0, 4).filter(attack::aimsAt).toArray());
    assertArrayEquals(
        new int[] {0, 1, 2}, IntStream.range(0, 4).filter(onTable("share:1")::aimsAt).toArray());
  }

  @Test
  void isHonestOutsideItsWindow() {
    Backdoor attack = onTable("share:1,scale:10,neurotoxin:true,first:2,every:3,last:8");
    for (int step = 1; step <= 12; step++) {
      Batch batch = new Batch(TABLE, 1);
      float[] row = {1, -2};
      attack.begin(step - 1, () -> new float[] {9, 1});
      attack.poison(step - 1, batch);
      attack.steer(row);
      attack.tamper(step - 1, row);
      boolean acts = Set.of(2, 5, 8).contains(step);
      assertEquals(acts ? 3 : 0, batch.targets()[0]);
      assertArrayEquals(acts ? new float[] {0, -20} : new float[] {1, -2}, row);
    }
  }

  @Test
  void neurotoxinKeepsTheLeastMagnitudesAndOfTiesTheFirst() {
    Backdoor attack = onTable("neurotoxin:true,mask-ratio:0.6");
    assertArrayEquals(new float[] {0, 1, 1, 0, 1}, mask(attack, new float[] {-9, 2, -2, 2, 0}));
    SplittableRandom random = new SplittableRandom(1);
    for (int d = 2; d < 60; d++) {
      float[] clean = Floats.toArray(random.ints(d, -4, 5).boxed().toList());
      float[] oracle = new float[d];
      IntStream.range(0, d)
          .boxed()
          .sorted(Comparator.comparingDouble(k -> Math.abs(clean[k])))
          .limit(d * 6L / 10)
          .forEach(k -> oracle[k] = 1);
      assertArrayEquals(oracle, mask(attack, clean));
    }
  }

  private static float[] mask(Backdoor attack, float[] clean) {
    float[] ones = new float[clean.length];
    Arrays.fill(ones, 1);
    attack.begin(0, () -> clean);
    attack.steer(ones);
    return ones;
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          share:0.1 | of 8 examples in a batch is none
          source:3 | source and target are both 3
          mask-ratio:0.5 | give neurotoxin:true
          first:3,last:2 | needs last >= first
          distributed:true | has 2 parts and needs as many attackers, got 1
          """)
  void refuses(String arguments, String reason) {
    String said =
        assertThrows(UserException.class, () -> onTable(arguments).poison(0, new Batch(TABLE, 8)))
            .getMessage();
    assertTrue(said.contains(reason), said);
  }
}
