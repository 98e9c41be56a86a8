/**
 * Implements {@link io.kittenfs.raft.Consensus} with Apache Ratis. The only package that uses
 * {@code org.apache.ratis}, which it hides from all others. Uses {@code raft}, {@code log}, {@code
 * tls}, {@code files}, {@code model}, {@code tasks} and {@code error}.
 */
package io.kittenfs.raft.ratis;
