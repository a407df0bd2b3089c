package dev.garrison.aggregators.python;

import dev.garrison.aggregators.ServerParameters;
import dev.garrison.aggregators.TrustedGradient;
import dev.garrison.aggregators.Weights;
import dev.garrison.core.PluginDescription;
import dev.garrison.core.PluginSpec;
import java.util.ArrayList;
import java.util.List;

/** Finds the provided types that a Python function asks for by the names of its parameters. */
public final class PythonNeeds {
  private PythonNeeds() {}

  /**
   * Returns the types that any plugin's constructor takes, and those of its Python function if it
   * has one.
   */
  public static List<Class<?>> provided(PluginDescription plugin, PluginSpec spec) {
    List<Class<?>> types = new ArrayList<>(plugin.provided());
    String function = spec.args().get("function");
    if (function != null
        && plugin.type().getPackageName().equals(PythonNeeds.class.getPackageName())) {
      types.addAll(of(function));
    }
    return types;
  }

  static List<Class<?>> of(String function) {
    return PythonCaller.current()
        .call(python -> {
          python.writeText("views");
          python.writeText(function);
          python.flush();
          List<Class<?>> types = new ArrayList<>();
          for (Class<?> type :
              List.of(ServerParameters.class, TrustedGradient.class, Weights.class)) {
            if (python.readInt() != 0) {
              types.add(type);
            }
          }
          return types;
        });
  }
}
