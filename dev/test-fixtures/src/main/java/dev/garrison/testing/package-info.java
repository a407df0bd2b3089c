/** What tests of several modules share: processes, what they print, and where they listen. */
package dev.garrison.testing;
