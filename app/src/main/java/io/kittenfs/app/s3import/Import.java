package io.kittenfs.app.s3import;

import io.kittenfs.app.imports.Loss;
import io.kittenfs.app.imports.Losses;
import io.kittenfs.commands.ClientCommand;
import io.kittenfs.commands.CommandContext;
import io.kittenfs.commands.RemoteKeys;
import io.kittenfs.commands.foreign.ForeignS3;
import io.kittenfs.commands.targets.S3Address;
import java.io.IOException;
import java.util.HashSet;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Moves the buckets of a running S3 server into the store. */
@Command(
    name = "import",
    description = {
      "Move in from a running S3 server. Copies objects with their versions, times, headers and tags, and only reads the server. Repeat it to catch up.",
      "The keys for the server come from AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY."
    })
public final class Import extends ClientCommand {
  @Parameters(paramLabel = "SOURCE", description = "s3:https://HOST, or s3:https://HOST/BUCKET.")
  private String source;

  @Option(
      names = "--final",
      description =
          "Make the last pass, which also compares headers and tags, brings locks and bucket settings, and ends the move. Stop all writes to the server first.")
  private boolean isFinal;

  @Option(
      names = VanishedVersions.FLAG,
      description = "Follow the server even if it has deleted most of a bucket.")
  private boolean isForced;

  @Option(
      names = Loss.FLAG,
      split = ",",
      paramLabel = "KIND",
      converter = Loss.ArgumentConverter.class,
      description = "Go on although these kinds of data stay behind; a refused pass names them.")
  private Set<Loss> accepted = new HashSet<>();

  public Import(CommandContext context) {
    super(context);
  }

  @Override
  protected boolean isPatient() {
    return true;
  }

  @Override
  protected int run(RemoteKeys keys) throws IOException {
    if (!S3Address.isMeant(source)) {
      throw usageError(
          "Name an S3 server, as in s3:https://old.example.org. For MinIO's directory, use kittenfs restore.");
    }
    S3Address address = S3Address.parseWithOptionalBucket(source);
    if (!address.folder().isEmpty()) {
      throw usageError("An import takes a whole server or a whole bucket, but no folder.");
    }
    try (ForeignS3 server = new ForeignS3(address, context().environment())) {
      new Pass(
              server,
              keys,
              isFinal,
              isForced,
              new Losses(accepted, messages(), ""),
              messages(),
              context().clock())
          .run();
    }
    return ExitCode.OK;
  }
}
