/** The connection to a cluster that client commands share, and the small ones among them. */
package io.kittenfs.app.client;
