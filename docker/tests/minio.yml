# A compose file as people write it for MinIO. Only the image of that service changes.
services:
  minio:
    image: ${STORE_IMAGE}
    command: server /data --console-address :9001
    ports:
      - "127.0.0.1:${PORT}:9000"
    environment:
      MINIO_ROOT_USER: admin
      MINIO_ROOT_PASSWORD: a-password
    volumes:
      - data:/data
    healthcheck:
      test: ["CMD", "curl", "-f", "http://localhost:9000/minio/health/cluster"]
      interval: 1s
      retries: 120

  buckets:
    image: kittenfs-clients:${KITTEN_TAG}
    depends_on:
      minio:
        condition: service_healthy
    entrypoint: >
      sh -ec "mc alias set local http://minio:9000 admin a-password;
      mc mb --ignore-existing local/uploads;
      mc anonymous set download local/uploads"

  application:
    image: kittenfs-clients:${KITTEN_TAG}
    depends_on:
      buckets:
        condition: service_completed_successfully
    environment:
      MC_HOST_s3: http://admin:a-password@minio:9000
    entrypoint: sh -ec "{ mc cat s3/uploads/cat.txt || true; printf meow; } >/tmp/next; mc cp /tmp/next s3/uploads/cat.txt"

volumes:
  data:
