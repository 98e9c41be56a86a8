/** Reads MinIO's drives: its format, its erasure code and its rules of quorum. */
package io.kittenfs.app.minio.drives;
