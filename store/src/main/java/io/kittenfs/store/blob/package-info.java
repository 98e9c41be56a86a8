/**
 * Large values, each in its own file: staging, reading, removing, and fetching them from other
 * copies.
 */
package io.kittenfs.store.blob;
