/** Reads many small values faster than one request after another would. */
package io.kittenfs.commands.readahead;
