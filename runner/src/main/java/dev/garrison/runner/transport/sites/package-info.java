/** Trains with sites, or rehearses that in one process. */
package dev.garrison.runner.transport.sites;
