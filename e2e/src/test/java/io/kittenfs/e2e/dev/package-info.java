/**
 * A cluster in one Java process, for tests that need no separate processes, and for the debugger.
 */
package io.kittenfs.e2e.dev;
