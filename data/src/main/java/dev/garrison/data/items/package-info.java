/** Items that several rows of a table describe, such as a text with each rater's answer. */
package dev.garrison.data.items;
