/** Shared by the tools. Not for users, although its released public types stay. */
package dev.garrison.tools.internal;
