package dev.garrison.aggregators;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Promises that a rule or pre-aggregator uses the rest of a row that has a NaN. A run over UDP
 * warns of a stage without this promise, since each lost datagram can cost it a whole proposal.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface SkipsNan {}
