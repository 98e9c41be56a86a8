package io.kittenfs.e2e.minio;

import io.kittenfs.fixture.BitRot;
import io.kittenfs.fixture.FilesBelow;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * A folder arrives as one ZIP file that unzip and Python read, from a server with 128 MB of heap.
 */
@Timeout(value = 30, unit = TimeUnit.MINUTES)
class ZipDownloadIT {
  private static final String FUNCTIONS =
      """
      admin() { curl -fsS -u "$KITTEN_TOKEN" "$@"; }
      status() { curl -s -o /dev/null -w '%{http_code}' "$@"; }
      sign() { admin -d '{"key": "'$2'", "method": "'$1'", "ttl": "1h"}' $URL/kv:sign | grep -o 'token=[^"]*'; }
      export LC_ALL=C.UTF-8
      """;

  @TempDir private static Path parent;
  @AutoClose private static ServerProcess server;
  @TempDir private Path directory;

  @BeforeAll
  static void start() throws IOException {
    server = ServerProcess.kittenfs(parent.resolve("volume"), Map.of("_JAVA_OPTIONS", "-Xmx128m"));
  }

  private void run(String commands) throws Exception {
    server.run(directory, "curl unzip python3", FUNCTIONS + commands, Duration.ofMinutes(20));
  }

  @Test
  void oddKeysStayInsideTheFolder() throws Exception {
    run(
        """
        for key in ../x 'a%5Cb' C:x f f/g %C3%A9; do admin -X PUT -d x "$URL/kv?key=odd/$key"; done
        admin -X PUT -H Content-Type:a/b -d '' "$URL/kv?key=odd/empty/"
        mkdir -p expected/{%2E.,f%2F,empty}
        printf x | tee expected/{%2E./x,a%5Cb,C%3Ax,f,f%2F/g,$'\\303\\251'}
        admin -OJ "$URL/kv:zip?prefix=odd/"
        mv odd.zip got.zip
        """);
    assertUnpacksAs("expected");
    run("unzip -v got.zip empty/ | grep -E '0 +Stored +0 '");
    run(
        """
        admin -o got.zip "$URL/kv:zip?prefix=odd/&name=f/&name=f/g&name=C:x"
        [ "$(unzip -Z1 got.zip | xargs)" = 'C%3Ax f/g' ]
        [ $(status -u "$KITTEN_TOKEN" "$URL/kv:zip?prefix=odd/&name=f&name=none") = 404 ]
        [ $(status -u "$KITTEN_TOKEN" "$URL/kv:zip?prefix=odd") = 400 ]
        """);
  }

  @Test
  void itNeedsThePermissionToListAndToRead() throws Exception {
    run(
        """
        admin -X PUT -d x "$URL/kv/{pub,other}/a"
        zip="$URL/kv:zip?prefix"
        [ $(status "$zip=pub/") = 401 ]
        [ $(status "$zip=pub/&$(sign ZIP pub/)") = 200 ]
        [ $(status "$zip=other/&$(sign ZIP pub/)") = 403 ]
        [ $(status "$zip=pub/&$(sign GET pub/)") = 403 ]
        token=$(admin -d '{"name": "a", "rights": ["read"], "prefixes": ["pub/"]}' $URL/tokens | grep -o 'kfs_[^"]*')
        [ $(status -u :$token "$zip=pub/") = 200 ]
        [ $(status -u :$token "$zip=&name=other/") = 403 ]
        admin -X PUT "$URL/kv:public?prefix=pub/"
        [ $(status "$zip=pub/") = 401 ]
        admin -X PUT "$URL/kv:public?prefix=pub/&list=true"
        [ $(status "$zip=pub/") = 200 ]
        [ $(status "$zip=") = 401 ]
        """);
  }

  /**
   * The server closes an idle reader after 30 seconds, so all must begin within that time. Small
   * segments keep their sockets' buffers small, which would otherwise take gigabytes to fill.
   */
  @Test
  void readersOfAPublicFolderLeaveAPlaceForOthers() throws Exception {
    run(
        """
        head -c 30M /dev/urandom | admin -T - $URL/kv/busy/large
        admin -X PUT "$URL/kv:public?prefix=busy/&list=true"
        python3 - <<'END'
        import os, socket, subprocess
        readers, status = [], b'200'
        while status == b'200' and len(readers) <= 768:
            reader = socket.socket()
            reader.setsockopt(socket.SOL_SOCKET, socket.SO_RCVBUF, 4096)
            reader.setsockopt(socket.IPPROTO_TCP, socket.TCP_MAXSEG, 1024)
            reader.connect(('127.0.0.1', int(os.environ['PORT'])))
            reader.sendall(b'GET /kv:zip?prefix=busy/ HTTP/1.1\\r\\nHost: localhost\\r\\n\\r\\n')
            status = reader.recv(12, socket.MSG_WAITALL)[9:]
            readers.append(reader)
        assert status == b'503' and len(readers) > 100, (status, len(readers))
        url = os.environ['URL'] + '/kv:zip?prefix=busy/'
        subprocess.run(['curl', '-fsS', '-o', os.devnull, '-u', os.environ['KITTEN_TOKEN'], url], check=True)
        END
        until [ $(status "$URL/kv:zip?prefix=busy/") = 200 ]; do :; done
        """);
  }

  @Test
  void aDamagedValueBreaksItOff() throws Exception {
    run("head -c 3000000 /dev/urandom | admin -T - $URL/kv/damaged/a");
    FilesBelow.blobs(parent).stream()
        .filter(file -> file.toFile().length() / 1000 == 3000)
        .forEach(BitRot::flip);
    run(
        """
        fails admin -o got.zip "$URL/kv:zip?prefix=damaged/"
        [ -s got.zip ]
        fails unzip -t got.zip
        """);
  }

  @Test
  void aFileThatIsLargerThanTheHeap() throws Exception {
    run(
        """
        mkdir large && head -c 9M /dev/urandom | tee large/a large/b >large/c && truncate -s 200MB large/b
        admin -T 'large/{a,b,c}' $URL/kv/large/
        """);
    run("admin -o got.zip $URL/kv:zip?prefix=large/");
    assertUnpacksAs("large");
  }

  @Test
  void aHundredThousandFiles() throws Exception {
    run(
        """
        seq 0 99999 | awk '{ printf "{\\"put\\": \\"many/%d\\", \\"value\\": \\"%d\\"}\\n", $1, $1 }' | split -l 1000 - batch
        for lines in batch*; do admin --data-binary @$lines $URL/kv:batch; done | grep -c '"status":201' | grep -x 100000
        """);
    run("mkdir many && for n in {0..99999}; do printf $n >many/$n; done");
    run("admin -o got.zip $URL/kv:zip?prefix=many/");
    assertUnpacksAs("many");
  }

  private void assertUnpacksAs(String folder) throws Exception {
    for (String unpack : List.of("unzip -q got.zip -d out", "python3 -m zipfile -e got.zip out")) {
      run(unpack);
      run("diff -r out " + folder + " && rm -r out");
    }
  }
}
