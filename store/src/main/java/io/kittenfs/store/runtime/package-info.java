/**
 * What the parts of a store share: its options, its clock, its background jobs, and the way to its
 * log.
 */
package io.kittenfs.store.runtime;
