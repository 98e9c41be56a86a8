/** The bytes of a value: inside its record, or in a file. */
package io.kittenfs.store.value;
