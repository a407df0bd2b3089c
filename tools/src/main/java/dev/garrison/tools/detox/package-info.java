/**
 * {@code garrison detox}: DETOX, DRACO's repetition code and their baselines, with the command line
 * of the published code. Every command becomes one of {@code bin/runner}, or of {@code bin/deploy}.
 */
package dev.garrison.tools.detox;
