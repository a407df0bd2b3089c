/** Warns about a run, and explains its result. Nothing here changes what the run trains. */
package dev.garrison.runner.diagnostics;
