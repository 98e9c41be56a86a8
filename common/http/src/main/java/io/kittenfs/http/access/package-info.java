/** Access control: identifies the senders of requests, and checks their rights. */
package io.kittenfs.http.access;
