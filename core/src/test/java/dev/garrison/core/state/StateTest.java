package dev.garrison.core.state;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.garrison.core.Stateful;
import java.time.DayOfWeek;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class StateTest {
  private record Account(float score, DayOfWeek day, int left, boolean idle, long step) {}

  @SuppressWarnings("ArrayRecordComponent") // Parts store arrays, and no test compares two clocks
  private record Clock(long time, long[] ends, long[] turns) {}

  private static final Account ACCOUNT =
      new Account(0.1f, DayOfWeek.FRIDAY, -3, true, (5L << 24) + 7);

  private static final class Part implements TypedStateful {
    State state = new State();

    @Override
    public State save() {
      return state;
    }

    @Override
    public void load(State saved) {
      state = saved;
    }
  }

  /** Forwards only what the manual shows. */
  private record UsersWrapper(Stateful inner) implements Stateful {
    @Override
    public Map<String, float[]> state() {
      return inner.state();
    }

    @Override
    public void restore(Map<String, float[]> state) {
      inner.restore(state);
    }
  }

  private static <T> T migrated(Class<T> type, float... floats) {
    return new State().putVector("old", floats).value("old", type);
  }

  @Test
  void aWrapperThatKnowsOnlyFloatsKeepsValuesApartFromVectors() {
    float[] row = {1, 2};
    Part part = new Part();
    part.state.putVector("row", row).putValue("account", ACCOUNT).putValue("text", "Zürich 東京");

    State saved = State.ofEach("rule", List.of("stateless", new UsersWrapper(part)));
    Part restored = new Part();
    saved.loadIntoEach("rule", List.of("stateless", new UsersWrapper(restored)));

    assertEquals(Set.of("rule1/row"), saved.vectors().keySet());
    assertEquals("\"Zürich 東京\"", saved.json().get("rule1/text"));
    assertSame(row, restored.state.vector("row"));
    assertEquals(ACCOUNT, restored.state.value("account", Account.class));
  }

  @Test
  void floatsKeepTheirBits() {
    // Reading the last one as a double first would round it to its neighbour
    float[] floats = {
      Float.NaN, Float.NEGATIVE_INFINITY, -0f, Float.MIN_VALUE, Float.intBitsToFloat(0x15ae43fd)
    };
    State stored = State.fromArrays(new State().putValue("floats", floats).toArrays());

    assertArrayEquals(floats, stored.value("floats", float[].class));
  }

  @Test
  void valuesThatEarlierReleasesSpeltInFloatsMigrate() {
    assertEquals(ACCOUNT, migrated(Account.class, 0.1f, 4, -3, 1, 5, 7));
    assertEquals(9L, migrated(Long.class, 9));
    assertEquals(1L << 24, migrated(Long.class, 1, 0));
    assertArrayEquals(new boolean[] {false, true}, migrated(boolean[].class, 0, 1));
    assertEquals("aü", migrated(String.class, 97, 252));
    assertEquals("aü", migrated(String.class, 97, -61, -68));
    Clock clock = migrated(Clock.class, 0, 1, 0, 2, 0, 3, 0, 4, 0, 5);
    assertArrayEquals(new long[] {2, 3}, clock.ends());
    assertArrayEquals(new long[] {4, 5}, clock.turns());
  }

  @Test
  void aValueThatIsMissingOrOfAnotherKindIsRefusedByName() {
    for (State state :
        List.of(
            new State(),
            new State().putJson("it", "{"),
            new State().putValue("it", 3),
            new State().putVector("it", new float[2]),
            new State().putVector("it", new float[7]),
            new State().putVector("it", new float[] {0, 9, 0, 0, 0, 0}))) {
      var refusal =
          assertThrows(IllegalArgumentException.class, () -> state.value("it", Account.class));
      assertEquals("it", refusal.getMessage().split("\"", -1)[1]);
    }
  }

  @Test
  void hostileArraysGiveEachNameOneEntry() {
    float[] junk = {Float.NaN, -1e30f, 0.5f};
    State state = State.fromArrays(Map.of("it", junk, "it.packed-json", junk));

    assertEquals(1, state.vectors().size() + state.json().size());
  }
}
