/**
 * Serves the stores that release 1.2.0 imported from MinIO. That import did not prove the bytes
 * that it stored, and trusted the shard number that each drive has recorded. {@link
 * io.kittenfs.app.legacy.OldImports} translates its record, and {@link
 * io.kittenfs.app.legacy.RepairImport} is the command {@code repair-import}.
 */
package io.kittenfs.app.legacy;
