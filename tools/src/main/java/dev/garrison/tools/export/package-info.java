/** {@code garrison export}, which writes the model of a stored run. */
package dev.garrison.tools.export;
