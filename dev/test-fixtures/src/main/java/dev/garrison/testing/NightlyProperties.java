package dev.garrison.testing;

import net.jqwik.api.lifecycle.AroundPropertyHook;
import net.jqwik.api.lifecycle.PropagationMode;
import net.jqwik.api.lifecycle.PropertyAttributes;
import net.jqwik.api.lifecycle.PropertyExecutionResult;
import net.jqwik.api.lifecycle.PropertyExecutor;
import net.jqwik.api.lifecycle.PropertyLifecycleContext;

/** Gives jqwik's properties what {@link Nightly} says; jqwik finds this by itself. */
public final class NightlyProperties implements AroundPropertyHook {
  @Override
  public PropertyExecutionResult aroundProperty(
      PropertyLifecycleContext context, PropertyExecutor property) {
    PropertyAttributes attributes = context.attributes();
    if (Nightly.isOn() && attributes.seed().isPresent()) {
      System.out.print(context.extendedLabel() + ": ");
      attributes.setSeed(Long.toString(Nightly.seed(0)));
      attributes.tries().map(Nightly::tries).ifPresent(attributes::setTries);
    }
    return property.execute();
  }

  @Override
  public PropagationMode propagateTo() {
    return PropagationMode.ALL_DESCENDANTS;
  }
}
