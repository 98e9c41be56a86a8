/**
 * Imports the drives of a MinIO that has stopped, and never writes to them.
 *
 * <p>{@link io.kittenfs.app.minio.MinioImport} walks them three times: to find what cannot come
 * along, to copy, and to see that nothing has changed. It keeps no list and no position. Each write
 * can be repeated, so an import continues by running again.
 *
 * <p>Each key is a directory with a file {@code xl.meta}, on all drives of one set. It lists the
 * versions, and has the bytes of small ones. Others are in {@code DATA_DIRECTORY/part.N}. Each
 * block of a part is cut into data shards, one for a drive, and each shard follows its HighwayHash.
 * Settings and users are such objects below {@code .minio.sys}.
 */
package io.kittenfs.app.minio;
