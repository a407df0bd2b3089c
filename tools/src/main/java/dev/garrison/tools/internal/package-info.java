/** Shared by the tools. Not for users: it may change in any release. */
package dev.garrison.tools.internal;
