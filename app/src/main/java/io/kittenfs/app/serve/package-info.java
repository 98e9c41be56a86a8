/** The command {@code serve}: a master and workers in this process. */
package io.kittenfs.app.serve;
