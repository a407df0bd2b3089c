/** The kinds of data that users bring, and how their files are recognized and split. */
package dev.garrison.experiments.formats;
