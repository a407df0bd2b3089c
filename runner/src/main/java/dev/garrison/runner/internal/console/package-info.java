/** Tables and progress on a terminal, for all programs. Not an API. */
package dev.garrison.runner.internal.console;
