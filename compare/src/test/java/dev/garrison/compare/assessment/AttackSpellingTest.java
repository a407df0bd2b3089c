package dev.garrison.compare.assessment;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.attacks.Backdoor;
import dev.garrison.attacks.LateResonance;
import dev.garrison.compare.options.StandardAttacks;
import dev.garrison.core.PluginRegistry;
import dev.garrison.runner.training.Kinds;
import java.util.List;
import org.junit.jupiter.api.Test;

class AttackSpellingTest {
  @Test
  void anAttackByItsClassNameIsTimedOrKnownAsABackdoor() {
    String late = LateResonance.class.getName();
    try (PluginRegistry registry = PluginRegistry.load(Kinds.ALL, List.of())) {
      assertEquals(late + ",period:40", StandardAttacks.timed(registry, late, () -> 40));
      assertTrue(StandardAttacks.isBackdoor(registry, Backdoor.class.getName()));
    }
  }
}
