/** Parts of requests: keys in paths, fields, ranges, entity tags, encodings. */
package io.kittenfs.http.request;
