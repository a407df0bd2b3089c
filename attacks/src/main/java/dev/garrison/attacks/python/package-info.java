/** The process in which the Python package runs rules and attacks. */
package dev.garrison.attacks.python;
