/** Reads users' text and JSON, and escapes text for the formats that Garrison writes. */
package dev.garrison.core.text;
