/** Events of buckets, the rules that choose them, and their receivers. */
package io.kittenfs.model.event;
