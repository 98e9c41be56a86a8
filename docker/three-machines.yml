# Three equal services with three copies of each value: docker compose -f docker/three-machines.yml up --build
# Any one of them may fail. Set KITTEN_CLUSTER_SECRET in the shell, or KITTEN_INSECURE=true for no tokens and no TLS.
x-machine: &machine
  image: kittenfs:${KITTEN_TAG:-latest}
  build:
    context: ..
    dockerfile: docker/Dockerfile
    args: [KITTEN_BUILD_IMAGE, KITTEN_RUNTIME_IMAGE]
  environment:
    KITTEN_JOIN: a,b,c
    KITTEN_CLUSTER_SECRET: ${KITTEN_CLUSTER_SECRET:-}
    KITTEN_INSECURE: ${KITTEN_INSECURE:-}
    # Backups to an S3 server; see docs/backup.md.
    KITTEN_BACKUP_TO: ${KITTEN_BACKUP_TO:-}
    KITTEN_BACKUP_PASSWORD: ${KITTEN_BACKUP_PASSWORD:-}
    AWS_ACCESS_KEY_ID: ${AWS_ACCESS_KEY_ID:-}
    AWS_SECRET_ACCESS_KEY: ${AWS_SECRET_ACCESS_KEY:-}
  restart: unless-stopped
  stop_grace_period: 15s
  read_only: true
  # kittenfs restore has its temporary files here, and a native library.
  tmpfs: ["/tmp:exec"]
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]

services:
  a:
    <<: *machine
    ports: ["127.0.0.1:${PORT_A:-3000}:3000"]
    volumes: ["a:/data"]
  b:
    <<: *machine
    ports: ["127.0.0.1:${PORT_B:-3010}:3000"]
    volumes: ["b:/data"]
  c:
    <<: *machine
    ports: ["127.0.0.1:${PORT_C:-3020}:3000"]
    volumes: ["c:/data"]

volumes:
  a:
  b:
  c:
