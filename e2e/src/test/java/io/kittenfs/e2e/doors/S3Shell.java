package io.kittenfs.e2e.doors;

import io.kittenfs.access.http.GuardedRoutes;
import io.kittenfs.e2e.dev.SharedCluster;
import java.nio.file.Path;

/** Runs programs for S3 in a directory that has some files. */
record S3Shell(SharedCluster cluster, Path directory) {
  /** Files of many sizes, two of which are sent in parts, and one with an odd name. */
  private static final String FILES =
      """
      mkdir -p files/sub
      for size in 0 1 70000 9000000 17000000; do head -c $size /dev/urandom >"files/$size b"; done
      echo ü >'files/sub/ü#1%25+.txt'
      touch -d '2020-01-01 12:00:00.123' files/sub/*
      """;

  /** Runs commands in which $URL is a node, and the usual variables hold the keys of a token. */
  void run(String programs, String commands) throws Exception {
    run(programs, "{\"name\": \"s3\", \"rights\": [\"read\", \"write\"]}", commands);
  }

  /**
   * As above.
   *
   * @param rights the token, as in {@code POST /tokens}
   */
  void run(String programs, String rights, String commands) throws Exception {
    S3Keys keys = S3Keys.create(cluster.get(), rights);
    Programs.run(
        programs,
        """
        cd '%s'
        unset AWS_CA_BUNDLE
        export AWS_EC2_METADATA_DISABLED=true
        export HOME=$PWD AWS_DEFAULT_REGION=us-east-1 URL=%s SECRET=%s
        export AWS_ACCESS_KEY_ID=%s AWS_SECRET_ACCESS_KEY=%s
        """
                .formatted(
                    directory,
                    cluster.get().worker(0).url(),
                    GuardedRoutes.SECRET,
                    keys.accessKey(),
                    keys.secretKey())
            + FILES
            + commands);
  }
}
