/** The command that plans a privacy budget and reads a ledger. */
package dev.garrison.tools.privacy;
