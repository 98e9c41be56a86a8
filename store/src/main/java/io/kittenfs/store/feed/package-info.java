/** The feed of changes of one store; see docs/design/changes.md. */
package io.kittenfs.store.feed;
