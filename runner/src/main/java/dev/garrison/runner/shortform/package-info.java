/** The short form of the command line, and the names in its errors. Not API. */
package dev.garrison.runner.shortform;
