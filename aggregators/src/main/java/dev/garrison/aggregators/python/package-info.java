/** The connection to the Python package, and rules that are written in Python. */
package dev.garrison.aggregators.python;
