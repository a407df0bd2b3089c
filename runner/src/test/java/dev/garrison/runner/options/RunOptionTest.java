package dev.garrison.runner.options;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.google.gson.JsonObject;
import dev.garrison.core.OptionValues;
import dev.garrison.core.UserException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** An option that no other code knows: its declaration is all that it takes. */
class RunOptionTest {
  private static final OptionValues GIVEN = OptionValues.none().with("patience", 5);

  private final OptionGroup group = new OptionGroup("New", Scope.RESULT);
  private final RunOption<Integer> patience =
      group.integer("patience", "K", 1, "steps to wait").orElse(3).needs(Feature.BUFFERING);

  @Test
  void isListedParsedAndExplained() {
    assertEquals(List.of(patience), group.options().toList());
    assertEquals("steps to wait; default 3", patience.help());
    assertEquals(3, patience.get(OptionValues.none()));
    assertEquals(5, patience.get(GIVEN));
    assertEquals(
        "--patience: expected an integer >= 1, got \"0\"",
        assertThrows(UserException.class, () -> patience.get(GIVEN.with("patience", 0)))
            .getMessage());
  }

  @Test
  void entersTheIdentityUnlessItHasItsDefault() {
    JsonObject identity = new JsonObject();
    patience.addTo(identity, GIVEN.with("patience", "3.0"));
    assertEquals("{}", identity.toString());
    patience.addTo(identity, GIVEN);
    assertEquals("{\"patience\":\"5\"}", identity.toString());
  }

  @Test
  void isRefusedByTrainersThatNeverHeardOfIt() {
    Abilities.ofTrainer(GIVEN.with("trainer", "asynchronous")).check(patience, GIVEN);
    for (String trainer :
        List.of("parameter-server", "peer-to-peer", "replicated-servers", "mine")) {
      Abilities able = Abilities.ofTrainer(GIVEN.with("trainer", trainer));
      assertEquals(
          "--patience: has no meaning with --trainer %s; leave it out: it goes with --trainer asynchronous"
              .formatted(trainer),
          assertThrows(UserException.class, () -> able.check(patience, GIVEN)).getMessage());
    }
  }
}
