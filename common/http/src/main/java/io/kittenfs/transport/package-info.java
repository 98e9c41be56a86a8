/** Requests to one node, by its address. Knows no store. */
package io.kittenfs.transport;
