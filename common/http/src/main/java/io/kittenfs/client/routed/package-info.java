/**
 * Requests to the cluster: sent to the leader of the group that owns a key, wherever that is, until
 * it answers. Uses {@code client}, {@code wire}, {@code model}, {@code tasks} and {@code error}.
 */
package io.kittenfs.client.routed;
