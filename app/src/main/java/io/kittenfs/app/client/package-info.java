/** The connection to a cluster that all client commands share, and the smaller client commands. */
package io.kittenfs.app.client;
