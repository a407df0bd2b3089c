package dev.garrison.core;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * A constructor parameter the user sets with {@code key:value}.
 *
 * <p>Types: {@code int}, {@code long}, {@code float}, {@code double}, {@code boolean}, {@code
 * String}, an enum (its constants in lower case, hyphens for underscores), {@link
 * java.nio.file.Path}, {@link PluginSpec}; {@link java.util.OptionalInt}, {@link
 * java.util.OptionalDouble} and {@link java.util.Optional} of the last four kinds are empty when
 * the user is silent.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.PARAMETER)
public @interface Arg {
  /** Stands for "no default": the argument must be given, unless its type is an optional one. */
  String NONE = "\0";

  /** The key. */
  String name();

  /** The default, written as a user would. */
  String value() default NONE;

  /**
   * For an argument that was added to an existing plugin: the value that gives the plugin's earlier
   * behaviour, if the default does not. Stored runs that lack the argument use this value wherever
   * their options name the plugin. Without it, they use the default.
   */
  String earlier() default NONE;

  /** What the argument does, with its unit; for an optional one, what happens without it. */
  String help();

  /** Whether a {@code double} may also be given as {@code auto}, which is passed as NaN. */
  boolean auto() default false;

  /** Least value of a number, inclusive. */
  double min() default Double.NEGATIVE_INFINITY;

  /** Greatest value of a number, inclusive. */
  double max() default Double.POSITIVE_INFINITY;
}
