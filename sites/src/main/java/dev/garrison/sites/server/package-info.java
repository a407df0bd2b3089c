/** The server's side of a federation: its open port, its seats, and the pool of sites in them. */
package dev.garrison.sites.server;
