/** Experiments whose examples are at sites, and how a site reads its own by a schema. */
package dev.garrison.experiments.sites;
