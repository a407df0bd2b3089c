/** {@code garrison predict}. Not a supported API. */
package dev.garrison.tools.predict;
