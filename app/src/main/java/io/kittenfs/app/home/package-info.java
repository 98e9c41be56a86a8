/** What nodes need on a machine: their directory, flags, secret and certificates. */
package io.kittenfs.app.home;
