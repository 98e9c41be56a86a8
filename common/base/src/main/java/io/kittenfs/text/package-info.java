/** Reads and writes the texts that people type: times, sizes, patterns and names of constants. */
package io.kittenfs.text;
