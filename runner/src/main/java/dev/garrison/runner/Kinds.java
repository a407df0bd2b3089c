package dev.garrison.runner;

import com.google.common.collect.ImmutableList;
import dev.garrison.core.PluginKind;

/**
 * The kinds of plugins, for loading a registry.
 *
 * @deprecated use {@link dev.garrison.runner.training.Kinds}
 */
@Deprecated
public final class Kinds {
  /** Every kind that the runner knows. */
  public static final ImmutableList<PluginKind<?>> ALL = dev.garrison.runner.training.Kinds.ALL;

  private Kinds() {}
}
