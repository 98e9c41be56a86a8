/** What a route sees of HTTP: request and response, query, JSON, problems. Knows no store. */
package io.kittenfs.http;
