/** Questions to Slurm. Not for users. */
package dev.garrison.cluster.slurm;
