/**
 * Routes requests to the leader of the group that owns a key, in this process or elsewhere, until
 * it answers.
 *
 * <p>The owner leaves out the bytes of a large value. {@code NearestBytes} then looks for a file
 * with that SHA-256 in this machine's copy, or else in its {@code FileCache}, whose readers share
 * one fetch. Each block is checked before it is sent, so after damage {@code ResumingChannel} can
 * get the rest from the owner.
 */
package io.kittenfs.cluster;
