package io.kittenfs.commands.foreign;

import software.amazon.awssdk.services.s3.S3Client;

/** The settings of a bucket that S3 has a document for. */
public enum BucketDocument {
  VERSIONING,
  LOCK,
  POLICY,
  PUBLIC_ACCESS_BLOCK,
  LIFECYCLE,
  TAGS,
  NOTIFICATIONS,
  CORS,
  ENCRYPTION,
  REPLICATION,
  WEBSITE,
  ACL;

  RawAnswers.Request request(S3Client s3, String bucket) {
    return raw -> {
      switch (this) {
        case VERSIONING ->
            s3.getBucketVersioning(it -> it.bucket(bucket).overrideConfiguration(raw));
        case LOCK ->
            s3.getObjectLockConfiguration(it -> it.bucket(bucket).overrideConfiguration(raw));
        case POLICY -> s3.getBucketPolicy(it -> it.bucket(bucket).overrideConfiguration(raw));
        case PUBLIC_ACCESS_BLOCK ->
            s3.getPublicAccessBlock(it -> it.bucket(bucket).overrideConfiguration(raw));
        case LIFECYCLE ->
            s3.getBucketLifecycleConfiguration(it -> it.bucket(bucket).overrideConfiguration(raw));
        case TAGS -> s3.getBucketTagging(it -> it.bucket(bucket).overrideConfiguration(raw));
        case NOTIFICATIONS ->
            s3.getBucketNotificationConfiguration(
                it -> it.bucket(bucket).overrideConfiguration(raw));
        case CORS -> s3.getBucketCors(it -> it.bucket(bucket).overrideConfiguration(raw));
        case ENCRYPTION ->
            s3.getBucketEncryption(it -> it.bucket(bucket).overrideConfiguration(raw));
        case REPLICATION ->
            s3.getBucketReplication(it -> it.bucket(bucket).overrideConfiguration(raw));
        case WEBSITE -> s3.getBucketWebsite(it -> it.bucket(bucket).overrideConfiguration(raw));
        case ACL -> s3.getBucketAcl(it -> it.bucket(bucket).overrideConfiguration(raw));
      }
    };
  }
}
