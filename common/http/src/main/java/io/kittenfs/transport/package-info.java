/**
 * Requests to one node, by its address. Knows no store.
 *
 * <h2>Between nodes</h2>
 *
 * <p>All requests between nodes leave through Jetty's client. Small ones need no thread while they
 * wait; a thread of the caller writes or reads larger bodies. No write that may have reached a
 * server is sent again, and no request goes to a connection that the other node has closed.
 *
 * <p><b>An address is not an identity.</b> Each request names the cluster and worker it is meant
 * for ({@code Kitten-Cluster}, {@code Kitten-Worker}). Any other node answers 421 and does nothing,
 * and the sender treats it as unreachable.
 */
package io.kittenfs.transport;
