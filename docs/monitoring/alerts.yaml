# Rules for Prometheus. "instance" is the scraped machine. Each machine reports the figures of the whole store.
groups:
  - name: kittenfs
    rules:
      # Fires for every type of problem but the warnings, also for a late, failed or incomplete backup.
      # The other alerts come sooner, or name a worker or a bucket.
      - alert: KittenFSProblem
        expr: >-
          max without (instance)
          (kittenfs_problems{type!~"lock-without-quota|public-uploads|no-read-events|minio-files"}) > 0
        for: 5m
        annotations:
          summary: KittenFS has the problem {{ $labels.type }}.
          description: Run kittenfs status, which describes it and names the remedy.
      - alert: KittenFSNoMasterActs
        expr: max without (instance) (kittenfs_master_acts) == 0 or absent(kittenfs_master_acts)
        for: 1m
        annotations:
          summary: No master acts, so no copy is replaced, and other alerts may be missing.
          description: Start the machines that are down. GET /problems on a master that runs names the cause.
      - alert: KittenFSKeysCannotBeReached
        expr: max without (instance) (kittenfs_ready) == 0
        for: 1m
        annotations:
          summary: Some keys cannot be read or written.
          description: GET /ready on any master returns their number and the reason.
      - alert: KittenFSWorkerDown
        expr: max without (instance) (kittenfs_workers_up) == 0
        for: 2m
        annotations:
          summary: Worker {{ $labels.worker }} is down.
          description: Start it again. With three copies it is replaced after --replace-after.
      - alert: KittenFSDiskNearlyFull
        expr: min without (instance) (kittenfs_workers_disk_free / kittenfs_workers_disk_total) < 0.1
        for: 5m
        annotations:
          summary: The disk of worker {{ $labels.worker }} has less than a tenth left.
          description: Add a worker or delete keys before less than --min-free is left, when it refuses writes.
      - alert: KittenFSWritesSoonRefused
        expr: max without (instance) (kittenfs_workers_disk_nearly_full) == 1
        annotations:
          summary: Worker {{ $labels.worker }} will soon refuse writes.
          description: Its disk has less than twice --min-free. Free space, or add a worker.
      - alert: KittenFSBucketNearlyFull
        expr: >-
          max without (instance) (kittenfs_bucket_bytes >= 0.9 * kittenfs_bucket_quota_bytes
          or kittenfs_bucket_objects >= 0.9 * kittenfs_bucket_quota_objects)
        annotations:
          summary: The bucket {{ $labels.bucket }} has used 90 % of its quota.
          description: Delete files, or raise the quota with kittenfs bucket set.
      - alert: KittenFSCopiesDiffer
        expr: max without (instance) (kittenfs_groups_divergent_slots) > 0
        for: 10m
        annotations:
          summary: The copies of group {{ $labels.group }} differ.
          description: KittenFS replaces the copy that differs. Run kittenfs status, which says what to do if it cannot.
      - alert: KittenFSValuesDamaged
        expr: max without (instance) (kittenfs_workers_corrupt) > 0
        annotations:
          summary: Worker {{ $labels.worker }} has {{ $value }} damaged values without another copy.
          description: Its log names the keys and the remedy. Check the disk, too.
      - alert: KittenFSFails
        expr: sum by (instance) (rate(kittenfs_http_request_duration_seconds_count{status=~"500|504|507"}[5m])) > 0.1
        for: 5m
        annotations:
          summary: "{{ $labels.instance }} fails requests."
          description: Its log has the reason. After a 504 a write may have been stored; 507 means a full disk or bucket.
