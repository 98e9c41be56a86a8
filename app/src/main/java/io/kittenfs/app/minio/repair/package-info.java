/** The command {@code repair-import}, for stores that version 1.2.0 imported. */
package io.kittenfs.app.minio.repair;
