package dev.garrison.core.internal;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a bundled plugin whose name was free in a release. A user's plugin of that name takes its
 * place, so that the user's commands keep their meaning. The registry assumes this of every name
 * that is newer than its kind, so the runner's plugins need no mark.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface YieldsName {}
