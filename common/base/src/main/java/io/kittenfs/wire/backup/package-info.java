/** The settings and accounts of a store, as a backup has them. */
package io.kittenfs.wire.backup;
