/** Tests of {@code kittenfs serve --minio}, with the programs that users of MinIO have. */
package io.kittenfs.e2e.minio;
