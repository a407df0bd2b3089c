/** Checks paths, writes and locks files durably, and numbers the stored formats. */
package dev.garrison.core.files;
