package io.kittenfs.app.minio.drives;

import java.nio.file.Path;
import java.util.List;

/**
 * A drive of MinIO that can be read.
 *
 * @param set the ids of all drives of its erasure set, in their order
 * @param position its place in that list, from 0
 * @param isHealing whether MinIO had not finished filling it after a replacement
 */
record Drive(Path path, List<String> set, int position, boolean isHealing) {}
