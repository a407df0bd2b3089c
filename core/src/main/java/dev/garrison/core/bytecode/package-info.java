/** Finds the files that a user's class consists of. */
package dev.garrison.core.bytecode;
