/** The process that makes the red teams, tables and figures of Python's {@code compare}. */
package dev.garrison.compare.python;
