/**
 * The part of MinIO's administration that set-up scripts use: users, policies, service accounts and
 * quotas. Only the wire format is MinIO's. Users and service accounts are tokens, and policies
 * compile to grants.
 */
package io.kittenfs.access.admin;
