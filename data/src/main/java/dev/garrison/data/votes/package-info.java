/** Bounds what a few suppliers of data can do to a schema or a count. */
package dev.garrison.data.votes;
