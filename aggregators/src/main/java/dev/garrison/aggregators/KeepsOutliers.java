package dev.garrison.aggregators;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Promises that a rule, pre-aggregator or peer algorithm gives an unusual row its full weight, as
 * the average does. A rule among its arguments is judged by its own class.
 *
 * <p>Without this promise, a run warns if a class is so rare that most batches lack it, because the
 * few gradients that have it then look like outliers.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface KeepsOutliers {
  /** Whether the promise holds only with f = 0, as for the trimmed mean. */
  boolean onlyAtZeroF() default false;
}
