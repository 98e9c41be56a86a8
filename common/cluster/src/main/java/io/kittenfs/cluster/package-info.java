/**
 * Routes requests to the leader of the group that owns a key, in this process or elsewhere, until
 * it answers.
 */
package io.kittenfs.cluster;
