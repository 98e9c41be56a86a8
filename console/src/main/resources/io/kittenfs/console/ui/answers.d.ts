// The parts of the cluster's answers that the console reads. openapi.yaml describes them.

interface Value {
  key: string;
  size: number;
  etag: string;
  content_type: string;
  digest: string;
  modified_at: string;
  expires_at?: string;
  deleted_at?: string;
  held?: boolean;
  version?: string;
}
interface KeyPage {
  keys: Value[];
  prefixes?: string[];
  next: string | null;
}
interface Version {
  key: string;
  version: string;
  kind: 'version' | 'marker' | 'undo';
  latest: boolean;
  stored_at: string;
  stored_by?: string;
  ended_by?: string;
  value?: Value;
  lock?: VersionLock;
}
interface VersionLock {
  mode?: string;
  until?: string;
  legal_hold: boolean;
  days_after: number;
}
interface OldVersionGroup {
  versions: number;
  bytes: number;
  keys: string[];
}
interface OldVersionTotals {
  locked: OldVersionGroup;
  locked_until?: string;
  legal_holds: OldVersionGroup;
  null_versions: OldVersionGroup;
}
interface LockRule {
  mode?: string;
  days?: number;
  years?: number;
  renews?: boolean;
}
interface VersionPage {
  versions: Version[];
  prefixes: string[];
  next: string | null;
  next_version: string | null;
  gaps?: Gap[];
}
interface Gap {
  prefix: string;
  to: string;
}
interface FolderTotals {
  deleted?: number;
  locked?: number;
  lost?: number;
  overtaken?: number;
  gaps?: Gap[];
}
interface FolderStep {
  key: string;
  bytes: number;
  version?: string;
  note?: string;
  /** Of the object that the step turns into an old version. */
  expires_at?: string;
  /** The expiry that the key gets after the step. */
  regains?: string;
  line?: {
    delete?: string;
    undo?: string;
    move?: string;
    version?: string;
    if_match?: string;
    if_none_match?: string;
    replace?: string;
    modified_at?: string;
    [other: string]: unknown;
  };
  to?: string;
  effects?: { kind: string }[];
  /** The console adds this to a step that an undo of its key does not revert. */
  revert?: (etag?: string) => Promise<FolderStep>;
}
interface MoveTotals {
  notes: string[];
  effects: string[];
  obstacle?: string;
  creates: { name: string; like?: string }[];
  deletes: string[];
}
interface DueTotals {
  objects: number;
  bytes: number;
  versions: number;
  version_bytes: number;
  keys?: string[];
}
interface EventRule {
  arn: string;
  events: string[];
  prefix: string;
  suffix: string;
}
interface Caller {
  kind: 'anybody' | 'secret' | 'token';
  id?: string;
  name?: string;
  rights: string[];
  prefixes: string[];
  has_ca: boolean;
  user?: string;
  session?: { kind: 'token' | 'secret' | 'person'; access_key: string; expires_at: string };
  buckets: string[];
  webhooks?: string[];
  version: string;
  allowed: Actions[];
  denied: Actions[];
}
interface Actions {
  prefix: string;
  actions: string[];
}
interface Token {
  kind: 'token' | 'user' | 'person';
  id: string;
  access_key?: string;
  name: string;
  rights: string[];
  prefixes?: string[];
  created_at: string;
  expires_at?: string;
  last_used_on?: string;
  may: string[];
  own_rights: { admin: boolean; grants: Grant[] };
  account?: {
    parent?: string;
    policies?: string[];
    groups?: string[];
    flags?: string[];

    grants?: Grant[];
  };
}
interface Grant {
  prefix: string;
  actions: string[];
}
interface SharedLink {
  id: string;
  key: string;
  url?: string;
  shared_by?: string;
  shared_by_id?: string;
  created_at: string;
  expires_at: string;
  last_used_on?: string;
  suspended: boolean;
}
interface NewToken extends Token {
  token: string;
  access_key: string;
  secret_key: string;
  configurations: Record<string, string>;
}
interface Problem {
  type: string;
  text: string;
  remedy: string;
  planned?: boolean;
  secondary?: boolean;
}
interface ClusterStatus {
  replicas: number | null;
  problems: Problem[];
  warnings?: Problem[];
  usable_bytes?: number;
  fills_first?: number;
  keep_deleted_seconds?: number;
  backups?: Backups;
}
interface Backups {
  state: 'off' | 'idle' | 'running';
  last?: { time: string; objects: number; added_bytes: number };
}
interface Space {
  values: number;
  kept: number;
  logs: number;
  reclaiming: number;
  other: number;
}
interface WorkerStatus {
  directory?: string | null;
  index: number;
  url: string;
  state: string;
  draining: boolean;
  slots: number;
  keys: number;
  bytes: number;
  cluster_keys: number;
  cluster_bytes: number;
  disk_free: number | null;
  disk_total: number | null;
  space: Space | null;
  since: string;
  removal?: Removal;
}
interface Removal {
  next?: 'drain' | 'remove' | 'discard';
  obstacle?: string;
  lost?: { slots: number; keys: number | null; bytes: number | null };
}
interface Rebalance {
  state: string;
  slots_total: number;
  slots_done: number;
  bytes_per_second: number;
  eta_seconds: number | null;
  waiting_for: string | null;
  members?: { add?: number; remove?: number }[];
}
interface Step {
  time: string;
  reads: number;
  writes: number;
  failures: number;
  p50_ms: number;
  p99_ms: number;
}
interface ClusterEvent {
  time: string;
  type: string;
  level: string;
  text: string;
}
interface PublicFolders {
  read: string[];
  list: string[];
  patterns?: string[];
  by_policy?: string[];
}
interface LifecycleRule {
  id: string;
  prefix: string;
  days: number;
  enabled: boolean;
  noncurrent_days?: number;
  abort_uploads_after_days?: number;
  newer_versions?: number;
  all_versions?: boolean;
  deleted_days?: number;
  expired_markers?: boolean;
  refinement?: Refinement;
}
interface Refinement {
  enabled: boolean;
  tags?: Record<string, string>;
  larger_than?: number;
  smaller_than?: number;
  date?: string;
}
interface Quota {
  bytes?: number;
  objects?: number;
}
interface QuotaUse {
  percent: number;
  level: 'ok' | 'nearly_full' | 'full';
}
interface CorsRule {
  origins: string[];
  methods: string[];
  headers?: string[];
  exposed?: string[];
  max_age_seconds?: number;
}
interface BucketUsage {
  objects: number;
  bytes: number;
  held_bytes: number;
  upload_bytes: number;

  versions: number;
  version_bytes: number;
}
interface BucketSettings {
  public_folders?: PublicFolders;
  lifecycle_rules?: LifecycleRule[];
  quota?: Quota;
  cors?: CorsRule[];
  tags?: Record<string, string>;
  versioning?: 'enabled' | 'suspended';
  object_lock?: LockRule;
  event_rules?: EventRule[];
}
interface Bucket {
  name: string;
  created_at?: string;
  usage?: BucketUsage;
  present_objects?: number;
  quota_use?: { bytes?: QuotaUse; objects?: QuotaUse };
  counting: boolean;
  settings?: BucketSettings;
}
interface BucketPage {
  buckets: Bucket[];
  next?: string | null;
}
