package dev.garrison.aggregators;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Declares that a rule or pre-aggregator goes wrong at coordinates where most rows are zero. A run
 * warns of it with a codec like {@code top-k}, unless an earlier pre-aggregator {@link FillsRows}.
 * {@link CoordinateWise} implies this for a rule that drops a value which only one row has.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface NeedsDenseRows {
  /**
   * Arguments like {@code tie:zero}; with all of them, the rule does not need dense rows. A bar
   * separates alternatives.
   */
  String[] unless() default {};
}
