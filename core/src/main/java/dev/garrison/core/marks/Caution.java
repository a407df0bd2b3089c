package dev.garrison.core.marks;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * What to know before choosing a plugin. {@code --describe} and the reference pages show it, and a
 * run warns with that of its rule.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface Caution {
  /** One or two sentences. */
  String value();

  /** The argument whose default a rule's caution is about; empty if it always applies. */
  String unlessChanged() default "";
}
