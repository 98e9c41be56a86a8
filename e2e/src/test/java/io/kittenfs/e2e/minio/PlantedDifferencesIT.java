package io.kittenfs.e2e.minio;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code diff} accepts an import from MinIO, and then finds each difference that is planted. */
class PlantedDifferencesIT {
  private static final Duration TIMEOUT = Duration.ofMinutes(5);
  private static final Map<String, String> KMS =
      Map.of("MINIO_KMS_SECRET_KEY", "key:" + "A".repeat(43) + "=");

  private static final String FILL =
      """
      mc mb --with-lock s/box
      mc mb s/plain
      mkdir -p files
      for name in byte header hold retention tag 'a b+é%41'; do echo text >"files/$name"; done
      head -c 18000000 /dev/zero >files/parts
      mc cp --recursive files/ s/plain/
      mc cp --recursive --tags 'color=red&a b=c' files/ s/box/ \\
        --attr 'Content-Language=de;Cache-Control=max-age=9;Content-Disposition=é;Owner=Zoë'
      mc stat --json s/plain/parts | grep '"etag":"[0-9a-f]*-2"'
      mc retention set governance 2d s/box/retention
      mc legalhold set s/box/hold
      for text in 1 2 3; do echo $text | mc pipe s/box/history; done
      echo text | mc pipe s/box/deleted
      mc rm s/box/deleted
      """;

  private static final String PLANT =
      """
      kittenfs diff "s3:$OLD" kv: 2>&1 | tee summary >&2
      grep '^0 differences in names, contents, headers, tags, locks and versions' summary
      grep '^18 contents are equal: 18 by a stored digest' summary

      touch -r files/byte time
      echo next >files/byte
      touch -r time files/byte
      test "$(kittenfs diff files "s3:$OLD/plain" || true)" = 'byte: the content differs'

      # The ETag of an encrypted object is no MD5, but its content is equal.
      mc cp --enc-kms s/plain=key files/tag s/plain/
      mc cp files/byte s/plain/
      printf x | dd of=files/parts bs=1 seek=17000000 conv=notrunc status=none
      mc cp files/parts s/plain/
      mc cp --attr Content-Language=en files/header s/plain/
      mc tag set s/box/tag 'color=blue&a b=c'
      mc legalhold clear s/box/hold
      mc retention set governance 3d s/box/retention
      mc rm --version-id "$(mc ls --versions s/box/history | grep -o '[^ ]* v2 ' | cut -d ' ' -f 1)" s/box/history

      fails kittenfs diff --json "s3:$OLD" kv: >found
      cut -d '"' -f 4,8 --output-delimiter ': ' found | diff - >&2 <(cat <<END
      box/history: presence
      box/hold: lock
      box/retention: lock
      box/tag: tag color
      plain/byte: content
      plain/header: header content-language
      plain/parts: content
      END
      )

      # What the keys may not read is neither equal nor absent.
      mc admin user add s reader a-long-password
      cat >policy.json <<END
      {"Version": "2012-10-17", "Statement": [{"Effect": "Allow", "Resource": "arn:aws:s3:::*",
        "Action": ["s3:ListBucket", "s3:GetBucketVersioning", "s3:GetObject"]}]}
      END
      mc admin policy create s no-tags policy.json
      mc admin policy attach s no-tags --user reader
      export AWS_ACCESS_KEY_ID=reader AWS_SECRET_ACCESS_KEY=a-long-password
      kittenfs diff --contents-only "s3:$OLD/plain" "s3:$OLD/plain"
      fails kittenfs diff "s3:$OLD/plain" "s3:$OLD/plain" 2>summary
      grep '^0 differences.*7 objects could not be compared' summary
      """;

  @Test
  void eachHasOneLine(@TempDir Path directory) throws Exception {
    Path drive = directory.resolve("old");
    try (ServerProcess minio = ServerProcess.minio("minio", drive, KMS)) {
      minio.run(directory, "mc", connectTo(minio) + FILL, TIMEOUT);
    }
    try (ServerProcess store =
            ServerProcess.kittenfsFrom(drive, directory.resolve("new"), Map.of());
        ServerProcess minio = ServerProcess.minio("minio", drive, KMS)) {
      store.run(directory, "mc", connectTo(minio) + PLANT, TIMEOUT);
    }
  }

  private static String connectTo(ServerProcess minio) {
    return """
    trap 'echo "Failed: $BASH_COMMAND" >&2' ERR
    exec >/dev/null
    export LC_ALL=C.UTF-8 OLD=%s
    mc alias set s "$OLD" "$AWS_ACCESS_KEY_ID" "$AWS_SECRET_ACCESS_KEY"
    """
        .formatted(minio.url());
  }
}
