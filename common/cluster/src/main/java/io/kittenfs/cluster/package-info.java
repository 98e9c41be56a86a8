/**
 * Routes requests to the leader of the group that owns a key, in this process or elsewhere, until
 * it answers. Uses {@code keys}, {@code client}, {@code http.request}, {@code wire}, {@code model},
 * {@code tasks} and {@code error}.
 */
package io.kittenfs.cluster;
