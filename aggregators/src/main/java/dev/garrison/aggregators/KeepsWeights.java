package dev.garrison.aggregators;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Promises that a pre-aggregator makes each row from that worker's row alone, so that the workers'
 * {@link Weights} still apply behind it. A run with weights refuses other pre-aggregators.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface KeepsWeights {}
