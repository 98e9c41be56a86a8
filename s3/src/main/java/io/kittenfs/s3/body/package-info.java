/** Bodies of requests: chunks, forms and checksums. */
package io.kittenfs.s3.body;
