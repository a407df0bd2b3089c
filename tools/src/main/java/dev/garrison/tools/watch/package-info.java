/** {@code bin/watch}: a run in the browser, while it goes on. */
package dev.garrison.tools.watch;
