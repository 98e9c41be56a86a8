/** The messages about keys and buckets, as plain records with their JSON format. */
package io.kittenfs.wire;
