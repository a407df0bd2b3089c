/** What a run says about the sources of its rows. Not API. */
package dev.garrison.runner.sources;
