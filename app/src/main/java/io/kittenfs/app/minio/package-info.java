/**
 * Imports the drives of a MinIO that has stopped, and never writes to them.
 *
 * <p>{@link io.kittenfs.app.minio.MinioImport} walks them three times: to find what cannot be
 * imported, to copy, and to see that nothing has changed. It keeps no list and no position. Each
 * write can be repeated, so an import continues by running again, as long as the drives have the
 * fingerprint that {@code ImportNote} has saved in the store.
 *
 * <p>Each key is a directory with a file {@code xl.meta}, on all drives of one set. It lists the
 * versions, and has the bytes of small ones. Others are in {@code DATA_DIRECTORY/part.N}. Each
 * block of a part is cut into data shards and gets parity shards, one shard for each drive, and
 * each shard follows its HighwayHash. Settings and users are such objects below {@code .minio.sys}.
 *
 * <p>{@code DriveWalk} finds the keys, {@code Quorum} decides which versions MinIO shows, and
 * {@code BlockReader} reads them. The hash of a shard says nothing about its place, so {@code
 * MinioVersion} proves the whole before it gives out the last bytes.
 */
package io.kittenfs.app.minio;
