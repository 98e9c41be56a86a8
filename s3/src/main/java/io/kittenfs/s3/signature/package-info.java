/** Signatures of versions 2 and 4. */
package io.kittenfs.s3.signature;
