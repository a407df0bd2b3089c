package dev.garrison.compare.sweep;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.attacks.Attack;
import dev.garrison.compare.sweep.grid.Setting;
import dev.garrison.core.PluginRegistry;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ShardsNoteTest {
  private static Setting cell(String attack, Map<String, String> more) {
    Map<String, String> values = new HashMap<>(more);
    values.put("attack", attack);
    return new Setting(values);
  }

  private static boolean isNoted(Map<String, String> more, String... attacks) {
    List<Setting> cells = Stream.of(attacks).map(attack -> cell(attack, more)).toList();
    try (PluginRegistry registry = PluginRegistry.load(List.of(Attack.KIND), List.of())) {
      return ShardsNote.of(cells, registry).isPresent();
    }
  }

  @Test
  void onlyAGridWhoseShardsDifferGetsTheNote() {
    assertTrue(isNoted(Map.of(), "none", "little,z:0"));
    assertTrue(isNoted(Map.of(), "silent", "nan"));
    assertFalse(isNoted(Map.of(), "none", "label-flip"));
    assertFalse(isNoted(Map.of(), "nan", "little"));
    assertFalse(isNoted(Map.of("attacker-data", "copied"), "none", "little"));
  }

  @Test
  void aCleanCellKeepsTheNumberOfAttackersOnlyForTheirData() {
    Map<String, String> copied = Map.of("nb-decl-byz-workers", "2", "attacker-data", "copied");
    assertEquals(List.of("2"), cell("none", copied).options().all("nb-real-byz-workers"));
    assertFalse(
        cell("none", Map.of("nb-decl-byz-workers", "2")).options().has("nb-real-byz-workers"));
  }
}
