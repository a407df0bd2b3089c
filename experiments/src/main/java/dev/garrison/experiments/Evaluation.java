package dev.garrison.experiments;

import dev.garrison.core.files.Json;
import java.util.OptionalDouble;

/**
 * How good a parameter vector is on the test examples.
 *
 * @param loss mean loss, without regularization
 * @param accuracy share of examples whose largest output is the right class; empty for a regression
 */
public record Evaluation(
    @Json.Default(value = "NaN", written = false) double loss, OptionalDouble accuracy) {}
