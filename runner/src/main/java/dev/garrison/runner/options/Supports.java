package dev.garrison.runner.options;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Declares what a trainer or a transport supports. An option that needs another feature is refused
 * before the class is built. A class without this is given the features up to {@link
 * Feature#ADDRESS_BOOK}; a transport also {@link Feature#BUFFERING}.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface Supports {
  /** The features. */
  Feature[] value();
}
