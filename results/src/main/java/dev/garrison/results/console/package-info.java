/** Tables and progress on a terminal, for all programs. Not an API. */
package dev.garrison.results.console;
