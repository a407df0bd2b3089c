/** Annotations and interfaces that only mark a type or a bundled plugin. */
package dev.garrison.core.marks;
