package dev.garrison.core;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Makes a public final class with one public constructor available by name.
 *
 * <p>The constructor's parameters are either arguments the user may give ({@link Arg}, {@link
 * ArgGroup}) or values the host provides, found by their exact type.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface Plugin {
  /** The registered name: lower case words joined by hyphens. */
  String name();

  /**
   * Other names people know it by. In one of them {@code {argument}} may stand for the value of an
   * argument: with {@code resnet_v1_{depth}}, {@code resnet_v1_50} means {@code depth:50} unless
   * the user gives another depth.
   */
  String[] aliases() default {};

  /** One line for {@code --list}. */
  String summary();

  /** Where it was published: authors and year, title or venue. */
  String paper() default "";
}
