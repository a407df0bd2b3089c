package dev.garrison.aggregators;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * What a run's checks and reports need to know about a bundled stage, beside its public promises.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface Traits {
  /** Those that the stage has. */
  Trait[] value();

  /** A property of a stage. */
  enum Trait {
    /** With f hostile rows, each coordinate of its result lies between honest values. */
    BOUNDS_COORDINATES,
    /** Unless its argument {@code clamp} is false, it weighs rows whose coordinates are bounded. */
    CLAMPS_BY_ARGUMENT,
    /**
     * Every release has refused it on mostly zero rows. Other stages get a warning, since runs with
     * them were stored.
     */
    REFUSES_SPARSE_ROWS,
    /** It is a plain mean, which a row that is not finite can spoil. */
    PLAIN_MEAN,
    /** It rejects many honest rows by design, so skipped steps are usual. */
    REJECTS_OFTEN,
    /** It takes a worker's last row for that of the previous step. */
    EXPECTS_EVERY_WORKER,
    /** It remembers only sums of rows, to which a coordinate that nobody sent adds nothing. */
    REMEMBERS_ONLY_SUMS,
    /** It cannot make a step without its trusted worker. */
    NEEDS_TRUSTED_WORKER,
    /** It scales long rows down to a norm that no row can change. */
    CLIPS_AT_FIXED_NORM,
    /** A liar can make it diverge, unless such a stage comes before it. */
    NEEDS_FIXED_CLIPPING
  }
}
