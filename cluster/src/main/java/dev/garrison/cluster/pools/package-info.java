/** What the pools of nodes and of sites share. */
package dev.garrison.cluster.pools;
