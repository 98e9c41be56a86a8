# A master and workers: docker compose -f docker/docker-compose.yml up --build --scale worker=3
# With KITTEN_REPLICAS=3 a new cluster keeps three copies of each value.
# Also works with version 1 (docker-compose). KITTEN_* below are variables of the shell.
services:
  master:
    image: kittenfs-master:${KITTEN_TAG:-latest}
    build:
      context: ..
      dockerfile: docker/Dockerfile
      target: master
      args: &images
        # Variables of the shell. The Dockerfile has the defaults.
        - KITTEN_BUILD_IMAGE
        - KITTEN_RUNTIME_IMAGE
    environment:
      KITTEN_INSECURE: "true"
      KITTEN_REPLICAS: ${KITTEN_REPLICAS:-}
    # The nodes require no authentication, so the port is open on this machine only.
    ports:
      - "127.0.0.1:${KITTEN_MASTER_PORT:-3000}:3000"
    volumes:
      - master-data:/data
    restart: unless-stopped
    stop_grace_period: 15s
    cap_drop: [ALL]
    security_opt: ["no-new-privileges:true"]

  worker:
    image: kittenfs-worker:${KITTEN_TAG:-latest}
    build:
      context: ..
      dockerfile: docker/Dockerfile
      target: worker
      args: *images
    # Workers do not wait until the master is healthy: they serve without one, and register later.
    depends_on: [master]
    environment:
      KITTEN_INSECURE: "true"
      KITTEN_MASTER: http://master:3000
    # Each worker takes a free port.
    ports:
      - "127.0.0.1:${KITTEN_WORKER_PORTS:-3001-3099}:3001"
    # Replicas of a service are started alike, so all workers share the volume.
    # Each uses one directory in it, also after a restart.
    volumes:
      - worker-data:/data
    restart: unless-stopped
    stop_grace_period: 15s
    cap_drop: [ALL]
    security_opt: ["no-new-privileges:true"]

volumes:
  master-data:
  worker-data:
