# Images of KittenFS. docker build -f docker/Dockerfile -t kittenfs . makes one that is a whole store in a single
# container; --target master and --target worker make those of a cluster.
# Works without BuildKit, which Debian's engine lacks. The runtime image needs bash, useradd and Java 25 or later.
# An empty argument, which compose passes for an unset variable, selects the default image.
ARG KITTEN_BUILD_IMAGE
ARG KITTEN_RUNTIME_IMAGE
ARG KITTEN_MC_IMAGE

FROM ${KITTEN_BUILD_IMAGE:-maven:3.10-eclipse-temurin-25} AS modules
WORKDIR /build
COPY . .
RUN rm -r docker scripts && find . -path '*/src/main' -prune -exec rm -r {} +

FROM ${KITTEN_BUILD_IMAGE:-maven:3.10-eclipse-temurin-25} AS build
WORKDIR /build
ENV MAVEN="mvn -B -q -DskipTests -P !error-prone -DskipNodeJars=true -pl app -am"
COPY --from=modules /build .
# Building empty modules downloads all dependencies. Docker reuses this layer until a pom.xml changes.
RUN for pom in $(find . -mindepth 2 -name pom.xml); do \
      mkdir -p "${pom%/*}/src/main/java" "${pom%/*}/src/test/java" && \
      echo 'class Nothing {}' | tee "${pom%/*}/src/main/java/Nothing.java" >"${pom%/*}/src/test/java/Nothing.java"; \
    done && $MAVEN package && find . -name src -prune -exec rm -r {} + -o -name target -prune -exec rm -r {} +
COPY . .
# The end of the version: --build-arg KITTEN_COMMIT=$(git rev-parse --short=8 HEAD)
ARG KITTEN_COMMIT=unknown
RUN $MAVEN -Dkittenfs.commit=$KITTEN_COMMIT package

FROM ${KITTEN_RUNTIME_IMAGE:-eclipse-temurin:25-jre} AS node
RUN groupadd --gid 10001 kitten && \
    useradd --uid 10001 --gid kitten --home-dir /data --no-create-home kitten && \
    install -d -o kitten -g kitten /data
WORKDIR /data
COPY docker/node.sh docker/healthy.sh docker/own-server.sh scripts/archive.sh scripts/launch.sh scripts/java.options /opt/kittenfs/
COPY docker/kittenfs.sh /usr/local/bin/kittenfs
# JAVA_OPTS replaces all of these. The heap gets half of the container's memory, because LevelDB and the page cache
# need the rest. scripts/java.options explains the others.
ENV JAVA_OPTS="-XX:+UseSerialGC -XX:MaxRAMPercentage=50 -Xms40m -Xmn16m -XX:-UsePerfData \
-XX:MinHeapFreeRatio=20 -XX:MaxHeapFreeRatio=40 -XX:-ShrinkHeapInSteps -Dkittenfs.trimHeap=true \
-XX:+IgnoreUnrecognizedVMOptions -XX:TrimNativeHeapInterval=30000 --sun-misc-unsafe-memory-access=allow \
-XX:FreqInlineSize=120 -XX:InlineSmallCode=1000 -XX:MaxInlineLevel=9 \
-XX:+UnlockDiagnosticVMOptions -XX:AsyncDeflationInterval=10000 -XX:GuaranteedSafepointInterval=0 -XX:ArchiveRelocationMode=0"
COPY --from=build /build/app/target/kittenfs.jar /opt/kittenfs/node.jar
# "serve" runs a master and a worker, so the archive has the classes of both.
RUN cd /opt/kittenfs && ./archive.sh node.aot java $JAVA_OPTS -jar /opt/kittenfs/node.jar serve
# A star allows host names without a dot, such as those of containers and services. Web sites cannot have such names.
ENV KITTEN_HOST=0.0.0.0 KITTEN_ALLOWED_HOST=*
# The store then needs a password, a secret or KITTEN_INSECURE=true. With a password, it serves plain HTTP.
ENV KITTEN_IN_IMAGE=true
VOLUME /data
USER kitten
HEALTHCHECK --interval=5s --timeout=3s --start-period=20s CMD ["/opt/kittenfs/healthy.sh"]

FROM node AS master
ENV KITTEN_PORT=3000 KITTEN_DATA=/data
EXPOSE 3000
ENTRYPOINT ["/opt/kittenfs/node.sh", "master"]

FROM node AS worker
ENV KITTEN_PORT=3001 KITTEN_DATA_POOL=/data
EXPOSE 3001
ENTRYPOINT ["/opt/kittenfs/node.sh", "worker"]

FROM node AS with-checks
# The health checks in compose files for MinIO run curl or mc.
USER root
RUN command -v curl || ! command -v apt-get || \
    { apt-get update -qq && apt-get install -y -qq --no-install-recommends curl && rm -rf /var/lib/apt/lists/*; }
COPY docker/mc.sh /usr/bin/mc
RUN ln -s /usr/bin/mc /usr/local/bin/mc
# The container remembers its store, and refuses to start on an empty /data. This is a volume because compose passes
# that on to the next container, and because the root may be read-only. The container may run as any user.
RUN install -d -m 777 /var/lib/kittenfs-id
VOLUME /var/lib/kittenfs-id
ENV KITTEN_REMEMBER_STORE=/var/lib/kittenfs-id/store

# KITTEN_MC_IMAGE names an image of MinIO whose mc goes into the target minio. That program is under the AGPL.
FROM ${KITTEN_MC_IMAGE:-with-checks} AS mc

# --target minio replaces the image of MinIO: it takes its command, and runs as root, who owns its volumes.
FROM with-checks AS minio
COPY --from=mc /usr/bin/mc /usr/bin/mc
COPY docker/minio.sh /usr/local/bin/minio
RUN for name in minio silo docker-entrypoint.sh; do ln -s /usr/local/bin/minio /usr/bin/$name; done
ENV KITTEN_PORT=9000 KITTEN_MINIO=true MC_CONFIG_DIR=/tmp/.mc MC_UPDATE=off
WORKDIR /
EXPOSE 9000
ENTRYPOINT ["minio"]
CMD ["server"]

FROM with-checks
USER kitten
ENV KITTEN_PORT=3000
EXPOSE 3000
ENTRYPOINT ["/opt/kittenfs/node.sh", "serve", "/data"]
