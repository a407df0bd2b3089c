/** Checks the calls of users' rules and attacks. Not an API. */
package dev.garrison.core.checks;
