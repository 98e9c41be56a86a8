/** The workers in this process, which answer without a request over the network. */
package io.kittenfs.cluster.local;
