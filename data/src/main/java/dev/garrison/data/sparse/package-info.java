/** Columns of which most inputs are zero, such as the hashed words of a text. */
package dev.garrison.data.sparse;
