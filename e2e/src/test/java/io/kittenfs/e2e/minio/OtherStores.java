package io.kittenfs.e2e.minio;

import com.google.common.collect.Lists;
import io.kittenfs.e2e.doors.Programs;
import io.kittenfs.fixture.LeasedPorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Starts the S3 servers of other projects, each with one user. */
final class OtherStores {
  // Garage prescribes the form of keys.
  static final String ACCESS_KEY = "GK" + "0123456789ab".repeat(2);
  static final String SECRET_KEY = "0123456789abcdef".repeat(4);

  /** The name that Garage's own guide gives its region. */
  static final String REGION_OF_GARAGE = "garage";

  private OtherStores() {}

  static ServerProcess garage(Path data) throws IOException, InterruptedException {
    int port = LeasedPorts.next();
    Path config =
        Files.writeString(
            Files.createDirectories(data).resolve("garage.toml"),
            """
            metadata_dir = "%1$s/meta"
            data_dir = "%1$s/data"
            replication_factor = 1
            rpc_bind_addr = "127.0.0.1:%2$d"
            rpc_public_addr = "127.0.0.1:%2$d"
            rpc_secret = "%3$s"
            [s3_api]
            s3_region = "%4$s"
            api_bind_addr = "127.0.0.1:%5$d"
            """
                .formatted(data, LeasedPorts.next(), SECRET_KEY, REGION_OF_GARAGE, port));
    ServerProcess server =
        ServerProcess.other(
            new ProcessBuilder("garage", "-c", config.toString(), "server"), port, data);
    try {
      Programs.run(
          "garage",
          """
          export GARAGE_CONFIG_FILE='%1$s'
          garage layout assign -z here -c 10G "$(garage node id -q | cut -c -16)"
          garage layout apply --version 1
          garage key import --yes %2$s %3$s
          garage key allow --create-bucket %2$s
          """
              .formatted(config, ACCESS_KEY, SECRET_KEY));
      return server;
    } catch (IOException | AssertionError e) {
      server.close();
      throw e;
    }
  }

  static ServerProcess seaweedfs(Path data) throws IOException, InterruptedException {
    int port = LeasedPorts.next();
    Path users =
        Files.writeString(
            Files.createDirectories(data).resolve("s3.json"),
            """
            {"identities": [{"name": "a", "credentials": [{"accessKey": "%s", "secretKey": "%s"}],
              "actions": ["Admin", "Read", "Write", "List"]}]}
            """
                .formatted(ACCESS_KEY, SECRET_KEY));
    List<String> command =
        Lists.newArrayList(
            "weed",
            "server",
            "-dir=" + data,
            "-ip=127.0.0.1",
            "-ip.bind=127.0.0.1",
            "-master.telemetry=false",
            "-volume.max=30",
            "-master.volumeSizeLimitMB=100",
            "-s3",
            "-s3.port=" + port,
            "-s3.port.grpc=" + LeasedPorts.next(),
            "-s3.port.iceberg=0",
            "-s3.config=" + users);
    for (String part : List.of("master", "volume", "filer")) {
      command.add("-%s.port=%d".formatted(part, LeasedPorts.next()));
      command.add("-%s.port.grpc=%d".formatted(part, LeasedPorts.next()));
    }
    return ServerProcess.other(new ProcessBuilder(command).directory(data.toFile()), port, data);
  }
}
