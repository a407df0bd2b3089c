package dev.garrison.aggregators;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Promises that a rule computes each coordinate from the rows' values at that coordinate alone.
 *
 * <p>Formula: F(x_1, …, x_n)_c = g(x_1c, …, x_nc) for finite rows, with the same g for every c and
 * d.
 *
 * <p>A searching attack then tries the rule on a sample of the columns. It also implies {@link
 * NeedsDenseRows}, unless the rule keeps a value that only one row has, as a mean does.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface CoordinateWise {}
