/** Names the runs of a sweep by what they are, and has processes make them. */
package dev.garrison.compare.sweep.store;
