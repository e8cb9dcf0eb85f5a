// The public declarations of release 2.0, as the compiler emitted them, without comments and private fields.

export declare class Client implements AsyncDisposable {
  constructor(urls: string | URL | readonly (string | URL)[], options?: ClientOptions);
  get(key: string, options?: CallOptions): Promise<Entry | undefined>;
  getFromFollower(key: string, options?: CallOptions): Promise<Entry | undefined>;
  put(key: string, value: Value, options?: PutOptions & WriteOptions): Promise<WriteResult>;
  delete(key: string, options?: Conditions & WriteOptions): Promise<WriteResult>;
  increment(key: string, amount?: bigint | number, options?: AddOptions & WriteOptions): Promise<bigint>;
  batch(operations: Iterable<Op>, options?: WriteOptions): Promise<BatchResult>;
  writeGroups(groups: Iterable<Iterable<Op>>, options?: WriteOptions): Promise<WriteResult[]>;
  update<V extends Value>(
    key: string,
    change: (entry: Entry | undefined) => V | Promise<V>,
    options?: WriteOptions,
  ): Promise<V>;
  transact<T>(body: (transaction: Transaction) => T | Promise<T>, options?: WriteOptions): Promise<T>;
  deletePrefix(prefix: string, options?: WriteOptions): Promise<number>;
  list(prefix?: string, options?: ListOptions): AsyncGenerator<Entry, void, undefined>;
  children(prefix?: string, options?: ChildrenOptions): AsyncGenerator<string, void, undefined>;
  count(prefix?: string, options?: RangeOptions): Promise<number>;
  watch(prefix?: string, options?: WatchOptions): Promise<Watch>;
  watchKey(key: string, options?: WatchOptions): Promise<Watch>;
  cache(prefix: string, options?: CallOptions): Promise<Cache>;
  lock(key: string, options: LockOptions): Promise<Lock>;
  withLock<T>(key: string, options: LockOptions, task: (lock: Lock) => T | Promise<T>): Promise<T>;
  holder(key: string, options?: CallOptions): Promise<string | undefined>;
  campaign(key: string, options: CampaignOptions, task: (lock: Lock) => unknown): Election;
  lease(key: string, options: LeaseOptions): Promise<Lease>;
  register(key: string, options: LeaseOptions, values: Readonly<Record<string, Value>>): Promise<Registration>;
  close(): Promise<void>;
  [Symbol.asyncDispose](): Promise<void>;
}
interface Details {
  readonly problem?: Readonly<Record<string, unknown>> | undefined;
  readonly cause?: unknown;
}
export declare class QuorateError extends Error {
  readonly problem: Readonly<Record<string, unknown>>;
  readonly code: string | undefined;
  constructor(message: string, { problem, cause }?: Details);
}
export declare class UnknownOutcomeError extends QuorateError {}
export declare class NotAppliedError extends QuorateError {}
export declare class ConditionFailedError extends NotAppliedError {
  get index(): number;
}
export declare class RejectedError extends NotAppliedError {}
export declare class UnavailableError extends NotAppliedError {}
export declare class LockLostError extends NotAppliedError {}
export declare class HistoryGoneError extends RejectedError {}
export declare class GroupsFailedError extends QuorateError {
  readonly applied: ReadonlyMap<number, WriteResult>;
  readonly failures: ReadonlyMap<number, QuorateError>;
}
export interface Watch extends AsyncIterableIterator<WatchEvent>, AsyncDisposable {
  readonly position: Revision;
  next(): Promise<IteratorResult<WatchEvent, undefined>>;
  close(): Promise<void>;
}
export interface Cache extends AsyncDisposable {
  readonly prefix: string;
  readonly isCurrent: boolean;
  readonly staleSince: Date | undefined;
  readonly error: QuorateError | undefined;
  get(key: string): Entry | undefined;
  entries(): Map<string, Entry>;
  list(prefix?: string, options?: CacheListOptions): Entry[];
  addListener(listener: (events: readonly CacheEvent[]) => unknown): () => void;
  close(): Promise<void>;
}
export interface Lock extends Renewed {
  readonly token: number;
  write(operations: Iterable<Op>, options?: CallOptions): Promise<BatchResult>;
}
export interface Election extends AsyncDisposable {
  readonly key: string;
  readonly isLeader: boolean;
  readonly done: Promise<void>;
  close(): Promise<void>;
}
export interface Registration extends AsyncDisposable {
  readonly key: string;
  readonly held: boolean;
  close(): Promise<void>;
}
export interface Transaction {
  get(key: string): Promise<Entry | undefined>;
  getAll(keys: Iterable<string>): Promise<Map<string, Entry>>;
  put(key: string, value: Value, options?: Expiry): void;
  delete(key: string): void;
}
interface Renewed extends AsyncDisposable {
  readonly key: string;
  readonly held: boolean;
  readonly signal: AbortSignal;
  release(): Promise<void>;
}
export interface Lease extends Renewed {
  put(key: string, value: Value, options?: Conditions & CallOptions): Promise<WriteResult>;
}
export interface Expiry {
  readonly ttl?: number | "keep" | undefined;
  readonly grace?: number | undefined;
  readonly lease?: Lease | string | undefined;
}
export interface PutOptions extends Conditions, Expiry {}
export interface AddOptions extends PutOptions {
  readonly ttlIfNew?: number | undefined;
}
export declare class Op {
  private constructor();
  static put(key: string, value: Value, options?: PutOptions): Op;
  static delete(key: string, conditions?: Conditions): Op;
  static add(key: string, amount?: bigint | number, options?: AddOptions): Op;
  static check(key: string, conditions: Conditions): Op;
  static get(key: string): Op;
}
export type Quorum = number | "auto" | "majority" | "all";
export type Fetch = (url: string, init: FetchInit) => Promise<FetchResponse>;
export interface FetchInit {
  readonly method: string;
  readonly headers: Record<string, string>;
  readonly body: Uint8Array<ArrayBuffer> | string | null;
  readonly redirect: "manual";
  readonly cache?: "no-store";
  readonly keepalive?: false;
  readonly signal: AbortSignal;
}
export interface FetchResponse {
  readonly status: number;
  readonly headers: {
    get(name: string): string | null;
  };
  readonly body: {
    getReader(): BodyReader;
  } | null;
}
export interface BodyReader {
  read(): Promise<{
    readonly value?: Uint8Array | undefined;
  }>;
  cancel(): Promise<void>;
}
export type Pem = string | Uint8Array;
export interface TlsOptions {
  readonly ca?: Pem | readonly Pem[] | undefined;
  readonly cert?: Pem | undefined;
  readonly key?: Pem | undefined;
}
export interface ClientOptions extends TlsOptions {
  readonly timeout?: number | undefined;
  readonly token?: string | (() => string | Promise<string>) | undefined;
  readonly fetch?: Fetch | undefined;
  readonly onWarning?: ((warning: Error) => void) | undefined;
  readonly onCall?: ((report: CallReport) => unknown) | undefined;
  readonly onLeaderChange?: ((leader: LeaderChange) => unknown) | undefined;
  readonly maxStreams?: number | undefined;
}
export interface CallOptions {
  readonly signal?: AbortSignal | undefined;
}
export interface WriteOptions extends CallOptions {
  readonly w?: Quorum | undefined;
}
export interface Conditions {
  readonly ifMatch?: Revision | string;
  readonly ifAbsent?: boolean | undefined;
  readonly ifValue?: Value;
}
export interface RangeOptions extends CallOptions {
  readonly after?: string | undefined;
  readonly end?: string | undefined;
}
export interface ListOptions extends RangeOptions {
  readonly reverse?: boolean | undefined;
  readonly limit?: number | undefined;
  readonly values?: boolean | undefined;
  readonly minVersion?: Revision | string | undefined;
}
export interface ChildrenOptions extends CallOptions {
  readonly delimiter?: string | undefined;
}
export interface WatchOptions extends CallOptions {
  readonly after?: Revision | string | undefined;
}
export interface LeaseOptions extends WriteOptions {
  readonly ttl: number;
  readonly grace?: number | undefined;
}
export interface CampaignOptions extends WriteOptions {
  readonly ttl: number;
  readonly value?: string | undefined;
}
export interface LockOptions extends CampaignOptions {
  readonly wait?: number | undefined;
}
export type CacheListOptions = Pick<ListOptions, "after" | "end" | "reverse" | "limit">;
export type CallKind =
  "get" | "put" | "delete" | "increment" | "batch" | "deletePrefix" | "list" | "lock" | "renewal" | "watch" | "status";
export type CallOutcome = "success" | "conditionFailed" | "rejected" | "unavailable" | "unknown" | "aborted";
export interface CallReport {
  readonly kind: CallKind;
  readonly outcome: CallOutcome;
  readonly start: Date;
  readonly duration: number;
  readonly attempts: number;
  readonly error: QuorateError | undefined;
}
export interface LeaderChange {
  readonly url: string;
  readonly epoch: number;
}
export type Value = Uint8Array | string;
export declare class Revision {
  readonly epoch: number;
  readonly version: number;
  constructor(epoch: number, version: number);
  static parse(text: string): Revision;
  compare(other: Revision): number;
  toString(): string;
  toJSON(): string;
}
export declare class Entry {
  readonly key: string;
  readonly value: Uint8Array;
  readonly revision: Revision;
  readonly expiresAtMs?: number | undefined;
  readonly lease?: string | undefined;
  constructor(key: string, value: Uint8Array, revision: Revision, expiresAtMs?: number, lease?: string);
  get text(): string;
  toJSON(): EntryJson;
}
export interface EntryJson {
  readonly key: string;
  readonly value?: string;
  readonly valueBase64?: string;
  readonly revision: string;
  readonly expiresAtMs?: number | undefined;
  readonly lease?: string | undefined;
}
export interface WatchEvent {
  readonly type: "put" | "delete";
  readonly entry: Entry;
  readonly expired: boolean;
  readonly more: boolean;
}
export interface CacheEvent extends WatchEvent {
  readonly previous: Entry | undefined;
}
export interface WriteResult {
  readonly revision: Revision;
  readonly acks: number;
  readonly required: number;
}
export declare class BatchResult {
  readonly write: WriteResult | undefined;
  get readsLost(): boolean;
  entry(position: number): Entry | undefined;
  sum(position: number): bigint;
}
