/** The commands that change tokens, users and the settings of buckets. */
package io.kittenfs.master.registry.settings;
