/** Code that several packages of the sweep share. Not an API. */
package dev.garrison.tools.sweep.internal;
