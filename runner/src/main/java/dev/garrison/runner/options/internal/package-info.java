/** The declarations of the options of a run. */
package dev.garrison.runner.options.internal;
