/** What a store does by itself: removes expired keys, frees space, and verifies its disk. */
package io.kittenfs.store.maintenance;
