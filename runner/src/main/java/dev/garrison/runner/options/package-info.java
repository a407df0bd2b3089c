/** What trainers and transports declare about the options that they support. */
package dev.garrison.runner.options;
