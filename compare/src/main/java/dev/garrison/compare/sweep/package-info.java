/** {@code bin/sweep}: from a grid in a file to tables, figures and a report. */
package dev.garrison.compare.sweep;
