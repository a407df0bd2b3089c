/** Bounds what each member may cost, and tells its delays from those of this process. */
package dev.garrison.cluster.accounts;
