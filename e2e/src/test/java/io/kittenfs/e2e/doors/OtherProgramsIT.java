package io.kittenfs.e2e.doors;

import io.kittenfs.e2e.dev.SharedCluster;
import io.kittenfs.fixture.LeasedPorts;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/**
 * Programs that download from any web server can use {@code /kv}, although they treat URLs
 * differently. Programs that are not installed are skipped.
 */
@EnabledOnOs(OS.LINUX)
class OtherProgramsIT {
  @RegisterExtension static final SharedCluster CLUSTER = SharedCluster.withOneCopy();

  @TempDir private Path directory;

  /** Runs commands in which $KV is the URL of the cluster keys. */
  private void run(String programs, String commands) throws IOException, InterruptedException {
    Programs.run(
        programs,
        "cd '%s'; KV=%s/kv; PORT=%d\n"
                .formatted(directory, CLUSTER.get().master().url(), LeasedPorts.next())
            + commands);
  }

  @Test
  void aptReadsAFlatRepository() throws Exception {
    run(
        "apt-get dpkg-deb",
        """
        mkdir -p hello/DEBIAN state/lists/partial cache/archives/partial got
        printf '%s\\n' 'Package: hello' 'Version: 1:1.0' 'Architecture: all' \\
          'Maintainer: me <me@example.org>' 'Description: greets' >hello/DEBIAN/control
        dpkg-deb --build hello hello.deb
        cat hello/DEBIAN/control - >Packages <<END
        Filename: ./hello.deb
        Size: $(stat -c %s hello.deb)
        SHA256: $(sha256sum <hello.deb | cut -d ' ' -f 1)
        END
        curl -fsST hello.deb $KV/apt/hello.deb
        curl -fsST Packages $KV/apt/Packages
        echo "deb [trusted=yes] $KV/apt ./" >sources.list
        touch state/status
        here=$PWD
        apt() {
          apt-get -o Dir::Etc::sourcelist=$here/sources.list -o Dir::Etc::sourceparts=- \\
            -o Dir::State=$here/state -o Dir::State::status=$here/state/status \\
            -o Dir::Cache=$here/cache -o APT::Sandbox::User=root -o Acquire::http::Proxy=DIRECT "$@"
        }
        apt update
        cd got && apt download hello
        cmp ../hello.deb *.deb
        """);
  }

  @Test
  void rcloneCopiesNamesWithColons() throws Exception {
    run(
        "rclone",
        """
        mkdir -p logs/below/Sub:Dir
        for name in 10:30.log a:b.txt http:x plain.txt below/Sub:Dir/1.txt; do echo $name >logs/$name; done
        (cd logs && find . -type f) | while read -r name; do
          curl -fsS -o /dev/null -T logs/$name $KV/rclone/$name
        done
        for way in '' --http-no-head; do
          rclone copy $way --http-url $KV/rclone/ --header 'Accept: text/html' :http: back$way
          diff -r logs back$way
        done
        """);
  }

  @Test
  void pipReadsAnIndex() throws Exception {
    run(
        "pip python3",
        """
        wheel=hello-1.0+local.1-py3-none-any.whl
        python3 - $wheel <<'END'
        import sys, zipfile
        info = 'hello-1.0+local.1.dist-info/'
        with zipfile.ZipFile(sys.argv[1], 'w') as wheel:
            wheel.writestr('hello.py', 'greeting = 1\\n')
            wheel.writestr(info + 'METADATA', 'Metadata-Version: 2.1\\nName: hello\\nVersion: 1.0+local.1\\n')
            wheel.writestr(info + 'WHEEL', 'Wheel-Version: 1.0\\nRoot-Is-Purelib: true\\nTag: py3-none-any\\n')
            wheel.writestr(info + 'RECORD', '')
        END
        curl -fsS -o /dev/null -T $wheel $KV/pypi/simple/hello/$wheel
        pip download --isolated --no-deps --no-cache-dir --disable-pip-version-check \\
          --index-url $KV/pypi/simple --dest got hello
        cmp $wheel got/$wheel
        """);
  }

  @Test
  void nixUsesItAsABinaryCache() throws Exception {
    run(
        "nix",
        """
        echo meow >cat.txt
        nix() {
          NIX_REMOTE= HOME=$PWD command nix --extra-experimental-features nix-command \\
            --option build-users-group '' "$@"
        }
        path=$(nix --store $PWD/one store add-file cat.txt)
        nix copy --from $PWD/one --to $KV/nix $path
        nix copy --from $KV/nix --to $PWD/two --no-check-sigs $path
        cmp cat.txt two$path
        """);
  }

  @Test
  void nginxPassesOnAsItIs() throws Exception {
    run(
        "nginx",
        """
        mkdir temp
        cat >nginx.conf <<END
        $([ "$(id -u)" -ne 0 ] || echo 'user root;')
        pid $PWD/pid;
        events {}
        http {
          access_log off;
          client_body_temp_path temp; proxy_temp_path temp; fastcgi_temp_path temp;
          uwsgi_temp_path temp; scgi_temp_path temp;
          server { listen 127.0.0.1:$PORT; location / { proxy_pass ${KV%/kv}; } }
        }
        END
        nginx -p $PWD -c nginx.conf -e errors
        trap 'kill $(cat pid)' EXIT
        proxy=http://127.0.0.1:$PORT
        head -c 900000 /dev/urandom >file
        curl -fsS -o /dev/null -T file $proxy/kv/nginx/file
        curl -fsS -r 5-800000 $proxy/kv/nginx/file | cmp - <(tail -c +6 file | head -c 799996)
        curl -fsS -H 'Accept: text/event-stream' -N -m 60 $proxy/rebalance | head -n 1 | grep .
        """);
  }
}
