/**
 * {@code bin/replay}: other rules over recorded proposals, and the check that a run is what it
 * says.
 */
package dev.garrison.tools.replay;
