/** A folder as one ZIP file: {@code GET /kv:zip}. */
package io.kittenfs.kv.zip;
