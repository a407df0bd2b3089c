/** Writes files so that a crash leaves none half written. */
package dev.garrison.results.files;
