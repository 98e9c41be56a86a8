package io.kittenfs.wire.cluster;

/**
 * The answer to a master that asks for the lease of the registry.
 *
 * @param holder the URL of the master that has it now, which may be another one
 * @param version of the registry, as far as the group's leader knows
 */
public record RegistryLease(String holder, long version) {}
