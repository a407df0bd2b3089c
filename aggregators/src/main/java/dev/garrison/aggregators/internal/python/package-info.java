/** The process in which the Python package runs the rules. */
package dev.garrison.aggregators.internal.python;
