/** Code that several modules share. Not an API. */
package dev.garrison.core.internal;
