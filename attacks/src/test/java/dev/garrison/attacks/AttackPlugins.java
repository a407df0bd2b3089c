package dev.garrison.attacks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.google.common.collect.ImmutableList;
import dev.garrison.core.Bindings;
import dev.garrison.core.DataShape;
import dev.garrison.core.ParameterRanges;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.Seed;
import dev.garrison.core.UserException;
import java.util.List;

/** Attacks built the way a host builds them: by name, through the registry. */
final class AttackPlugins {
  static final DataShape CLASSES = new DataShape(ImmutableList.of(2, 3, 1), 4);
  static final DataShape REGRESSION = new DataShape(ImmutableList.of(5), 0);

  private AttackPlugins() {}

  static Attack create(String spec, Seed seed, DataShape shape) {
    return create(spec, seed, shape, new Attacker(0, 1));
  }

  static Attack create(String spec, Seed seed, DataShape shape, Attacker attacker) {
    return create(spec, seed, shape, attacker, new ToyModel());
  }

  static Attack create(
      String spec, Seed seed, DataShape shape, Attacker attacker, KnownModel model) {
    Bindings bindings =
        Bindings.none()
            .with(ParameterRanges.class, ParameterRanges.whole())
            .with(Seed.class, seed)
            .with(KnownModel.class, model)
            .with(Attacker.class, attacker)
            .with(InputEncoding.class, new PlainEncoding(shape))
            .with(DataShape.class, shape);
    try (PluginRegistry registry = PluginRegistry.load(List.of(Attack.KIND), List.of())) {
      return registry.create(Attack.KIND, PluginSpec.parse(spec), bindings);
    }
  }

  static Attack create(String spec) {
    return create(spec, new Seed(7), CLASSES);
  }

  static void assertRefused(String spec, String message) {
    UserException refused = assertThrows(UserException.class, () -> create(spec), spec);
    assertEquals(message, refused.getMessage());
  }
}
