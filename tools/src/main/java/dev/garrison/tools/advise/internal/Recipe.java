package dev.garrison.tools.advise.internal;

import com.google.common.collect.ImmutableList;
import dev.garrison.runner.options.internal.Flags;
import dev.garrison.runner.options.internal.RunOption;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** A way to make workers' updates alike although their classes differ; a prefix of a defence. */
@SuppressWarnings("ImmutableEnumChecker") // An option's declaration never changes
enum Recipe {
  BALANCED(Flags.CLASS_WEIGHTS, "balanced"),
  OFFSET(Flags.LOGIT_OFFSET);

  final RunOption<?> option;
  final ImmutableList<String> values;

  Recipe(RunOption<?> option, String... values) {
    this.option = option;
    this.values = ImmutableList.copyOf(values);
  }

  static Optional<Recipe> named(String word) {
    return Stream.of(values()).filter(recipe -> recipe.toString().equals(word)).findAny();
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
