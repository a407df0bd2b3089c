package dev.garrison.compare.options;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.core.OptionValues;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.UserException;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.training.Kinds;
import java.util.List;
import org.junit.jupiter.api.Test;

class HeldOutTest {
  @Test
  void aGridOnShardsIsToldWhichOfItsKeysToLeaveOut() {
    OptionValues options =
        RunConfig.builder()
            .experiment("shards,file:m.json")
            .aggregator("average")
            .workers(1)
            .build()
            .options();
    try (PluginRegistry registry = PluginRegistry.load(Kinds.ALL, List.of())) {
      String said =
          assertThrows(UserException.class, () -> HeldOut.of(registry, options, "0.1"))
              .getMessage();
      assertTrue(said.contains("leave out the grid's \"tune\" and \"validation\""), said);
    }
  }
}
