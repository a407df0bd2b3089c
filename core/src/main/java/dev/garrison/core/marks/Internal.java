package dev.garrison.core.marks;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a member or nested type of a supported type that is public only so that Garrison's own
 * packages can reach it. Any release may change or remove it.
 *
 * <p>Types that {@code release/api.txt} does not list are unsupported as a whole, and need no mark.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.METHOD, ElementType.CONSTRUCTOR, ElementType.FIELD})
public @interface Internal {}
