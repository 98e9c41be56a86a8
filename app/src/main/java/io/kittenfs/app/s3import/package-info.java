/**
 * Imports a running S3 server in passes, and never writes to it.
 *
 * <p>A pass lists both sides, and updates each key whose lists differ. It keeps no position: each
 * imported version has a {@code Mark} as its author, which shows what it was in the source. An
 * entry without a mark was written here, and is never changed.
 *
 * <p>Locks and all settings but versioning wait for the last pass. No version could be placed above
 * a locked one or removed, and lifecycle rules would delete what the source still has.
 */
package io.kittenfs.app.s3import;
