/**
 * Access control: identifies the senders of requests, and checks their rights.
 *
 * <h2>Tokens</h2>
 *
 * <p>All nodes share one secret, and derive from it what they send each other.
 *
 * <ul>
 *   <li>Node credentials are a constant HMAC. A timestamp would fail with wrong clocks, and an
 *       attacker who can replay them can also read values. TLS solves both.
 *   <li>Tokens travel with the map, as SHA-256. So each node decides alone, also while the master
 *       is down. The price: all tokens are on every disk, at most 1,000, and a worker that is cut
 *       off accepts a deleted one until its next heartbeat.
 *   <li>The 256 random bits of a token need neither salt nor a slow hash. A password has both,
 *       unless it is also a key for S3. Each node hashes it once, and remembers the result.
 *   <li>The node that a client asks decides. It forwards requests with its own credentials, so
 *       control of one node is control of the cluster.
 * </ul>
 *
 * <p>Each route declares who may use it, as an {@link io.kittenfs.access.http.Access}. A route that
 * declares nothing is for admins, and refuses sessions. No right depends on the text of a path.
 *
 * <p>JWTs could not be revoked without a list. Access lists on keys would have to be read with each
 * request.
 */
package io.kittenfs.access.http;
