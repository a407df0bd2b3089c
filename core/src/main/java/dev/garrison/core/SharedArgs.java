package dev.garrison.core;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Goes on the interface of a {@link PluginKind}, and names arguments that every plugin of that kind
 * takes. The host applies them, except those that a plugin declares itself.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface SharedArgs {
  /** A public record whose components are all {@link Arg}s with defaults. */
  Class<?> value();
}
