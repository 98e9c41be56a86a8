/**
 * Implements {@link io.kittenfs.raft.Consensus} with Apache Ratis. The only package that uses
 * {@code org.apache.ratis}, which it hides from all others.
 */
package io.kittenfs.raft.ratis;
