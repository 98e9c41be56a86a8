/** Serves a bucket as it was at an earlier time. */
package io.kittenfs.kv.past;
