// The parts of the nodes' responses that the page reads; see openapi.yaml. Only the type checker loads this module.

/** @import { Summary } from './eventlines.js' */

/**
 * @template T
 * @typedef {{ok: true, body: T} | {ok: false, problem: string}} Reply
 */

/** @typedef {{name: string, address: string, forwarded?: boolean}} Client */

/**
 * @typedef {object} GatheredNode
 * @property {string} id
 * @property {string} url
 * @property {string} [advertise_url]
 * @property {boolean} self
 * @property {'ok' | 'unreachable' | 'refused'} state
 * @property {string} [reason]
 * @property {'removed' | 'none'} [membership] present if the responding node is no member
 */

// GET /v1/status and /v1/nodes.

/** @typedef {{kind: string, detail: string, remedy: string, follower?: string}} Problem */

/**
 * @typedef {object} FollowerStatus
 * @property {string} id
 * @property {string} url
 * @property {string} state
 * @property {number} lag
 * @property {string} [zone]
 * @property {boolean} [learner]
 * @property {boolean} [starting]
 * @property {number | null} [down_ms]
 */

/**
 * @typedef {object} LeaderStatus
 * @property {string} id
 * @property {string} [failover]
 * @property {number} [failures_tolerated]
 * @property {string} [failures_tolerated_reason]
 * @property {Problem[]} [health]
 * @property {FollowerStatus[]} [followers]
 */

/**
 * @typedef {object} NodeFigures
 * @property {string} [role]
 * @property {string} [zone]
 * @property {string} [release]
 * @property {number} [uptime_ms]
 * @property {number} [store_bytes]
 * @property {number} [store_limit_bytes]
 * @property {number} [disk_free_bytes]
 * @property {boolean} [data_dir]
 * @property {Problem[]} [health]
 */

/** @typedef {GatheredNode & NodeFigures} NodeReport */

// GET /v1/kv and /v1/watch

/** @typedef {{key: string, epoch: number, version: number, expires_at_ms?: number, lease?: string | null}} KeyMetadata */
/** @typedef {KeyMetadata & {size?: number}} ListedKey */
/** @typedef {KeyMetadata & {value?: string, value_base64?: string}} Entry */

// GET /v1/events. Times are Unix milliseconds on the clock of the node that responds.

/** @typedef {{from_ms: number, to_ms: number}} Interval */
/** @typedef {'leader' | 'stalled' | 'follower' | 'candidate' | 'leaderless' | 'paused' | 'removed'} Role */
/** @typedef {Interval & {role: Role, epoch: number, estimated: boolean}} RoleSpan */
/** @typedef {Interval & {ongoing: boolean, estimated: boolean, isCutShort?: boolean}} Outage The page sets isCutShort if no node remembers the end. */
/** @typedef {{time_ms: number, count: number, leader: string, estimated: boolean, mean_us?: number, p99_us?: number}} WriteSecond */
/** @typedef {GatheredNode & {started_ms?: number, roles?: RoleSpan[]}} TimelineNode */

/**
 * @typedef {object} ClusterEvent
 * @property {string} id
 * @property {number} time_ms
 * @property {string} node
 * @property {string} kind
 * @property {boolean} warning
 * @property {string} text
 * @property {number} count
 * @property {number} [epoch]
 * @property {string} [candidate]
 * @property {string} [cause]
 * @property {number} [votes]
 * @property {number} [needed]
 * @property {number} [duration_ms]
 * @property {boolean} [ongoing]
 */

/**
 * @typedef {object} EventReport
 * @property {number} now_ms
 * @property {ClusterEvent[]} events
 * @property {TimelineNode[]} nodes
 * @property {(Summary & {events: string[]})[]} [incidents]
 * @property {boolean} [truncated]
 * @property {Interval[]} [unobserved]
 * @property {Outage[]} outages
 * @property {WriteSecond[]} writes
 */

/** @typedef {{time_ms: number, operation: string, revision: string, outcome: string, client?: Client, deleted?: number, revert_to?: string}} AuditedWrite */

/**
 * @typedef {object} AuditReport
 * @property {number} now_ms
 * @property {boolean} restricted
 * @property {boolean} truncated
 * @property {number} [complete_since_ms]
 * @property {AuditedWrite[]} events
 * @property {(GatheredNode & {audited?: boolean, forgotten?: number, started_ms?: number})[]} nodes
 */

// GET /v1/activity

/** @typedef {{operation: string, key: string | null, client: Client | null, status: number, age_ms: number, node: string}} SampledRequest */

/**
 * @typedef {object} Traffic
 * @property {number} per_second
 * @property {{key: string, prefix?: boolean, per_second: number, client: Client | null, client_per_second: number}[]} keys
 * @property {{client: Client | null, per_second: number}[]} clients
 */

/**
 * @typedef {object} Activity
 * @property {number} window_ms
 * @property {boolean} restricted
 * @property {boolean} estimated
 * @property {Traffic} reads
 * @property {Traffic} writes
 * @property {Traffic} watch_bytes
 * @property {number} refused_per_second
 * @property {(SampledRequest & {duration_ms: number})[]} slowest
 * @property {(SampledRequest & {reason: string, count: number})[]} refused
 * @property {(GatheredNode & {reads_per_second?: number, writes_per_second?: number, refused_per_second?: number, watch_bytes_per_second?: number, window_ms?: number})[]} nodes
 */

// GET /v1/holders

/**
 * @typedef {object} Holders
 * @property {boolean} held
 * @property {boolean} confirmed
 * @property {boolean} restricted
 * @property {string | null} [lease]
 * @property {number} [expires_in_ms]
 * @property {string} [revision]
 * @property {number} [attached_keys]
 * @property {string[]} [attached]
 * @property {{client: Client | null, renewed_ms_ago: number, held_ms: number, held_at_least: boolean} | null} holder
 * @property {boolean} [new_leader]
 * @property {number} waiting
 * @property {{client: Client | null, waiting_ms: number}[]} waiters
 */

// GET /v1/usage

/** @typedef {{keys: number, bytes: number, store_bytes?: number}} Size */

/**
 * @typedef {object} UsagePage
 * @property {number} keys
 * @property {number} bytes
 * @property {number} [store_bytes]
 * @property {boolean} [may_be_behind]
 * @property {(Size & {prefix: string})[]} folders
 * @property {number} omitted_folders
 * @property {{key: string, bytes: number}[]} largest
 * @property {number} remaining_keys
 * @property {string | null} next
 */

/**
 * A fault that the user of a playground has injected or undone. A fault without nodes concerns all.
 * `breaks` is false if it was undone.
 * @typedef {{at_ms: number, nodes: string[], text: string, state?: 'stopped' | 'paused' | 'runs', breaks?: boolean}} Fault
 */
