/** The settings of a node's server. */
package io.kittenfs.http.settings;
