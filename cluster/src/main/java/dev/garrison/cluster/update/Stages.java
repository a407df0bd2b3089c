package dev.garrison.cluster.update;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Maps;
import dev.garrison.core.Bindings;
import dev.garrison.core.PluginDescription;
import dev.garrison.core.PluginKind;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.UserException;
import java.util.List;
import java.util.stream.Stream;

/** Builds the stages of this package by name. The names may come from another party. Any thread. */
final class Stages {
  private static final PluginKind<Stage> KIND = PluginKind.of("stage", Stage.class);
  private static final PluginRegistry BUNDLED = PluginRegistry.load(List.of(KIND), List.of());
  private static final ImmutableMap<String, PluginDescription> BY_NAME =
      Maps.uniqueIndex(BUNDLED.list(KIND), PluginDescription::name);

  private Stages() {}

  static ImmutableSet<String> names() {
    return BY_NAME.keySet();
  }

  /** Takes exact names only, without the other spellings that a command line allows. */
  static Stage create(PluginSpec spec) {
    PluginDescription known = BY_NAME.get(spec.name());
    if (known == null) {
      throw new UserException(
          "unknown stage \"%s\"; upgrade this installation, which has %s"
              .formatted(spec.name(), String.join(", ", names())));
    }
    for (String key : spec.args().keySet()) {
      if (known.arguments().stream().noneMatch(argument -> argument.name().equals(key))) {
        throw new UserException(
            "stage %s: unknown argument \"%s\"; upgrade this installation"
                .formatted(spec.name(), key));
      }
    }
    try {
      return BUNDLED.create(KIND, spec, Bindings.none());
    } catch (UserException e) {
      String subject = spec.name() + ": ";
      throw new UserException(
          "stage " + (e.getMessage().startsWith(subject) ? "" : subject) + e.getMessage(), e);
    }
  }

  static Stream<Class<?>> types() {
    return BY_NAME.values().stream().map(PluginDescription::type);
  }
}
