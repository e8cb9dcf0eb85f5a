import assert from 'node:assert/strict';
import { test } from 'node:test';
import { assessHealth } from '../../main/resources/io/quorate/http/page/health.js';

/** @import { Leader } from '../../main/resources/io/quorate/http/page/health.js' */
/** @import { LeaderStatus, NodeReport, Problem, Reply } from '../../main/resources/io/quorate/http/page/types.js' */

/** @type {(fields?: Partial<LeaderStatus>) => Leader} */
const leader = fields => ({
  state: 'live',
  shortfall: '',
  status: { id: 'a', failures_tolerated: 1, health: [], ...fields },
});

/** @type {(id: string, fields?: Partial<NodeReport>) => NodeReport} */
const node = (id, fields = { health: [] }) => ({ id, url: `http://${id}`, self: false, state: 'ok', ...fields });

/** @type {(...nodes: NodeReport[]) => Reply<NodeReport[]>} */
const reports = (...nodes) => ({ ok: true, body: [node('a'), ...nodes] });

/** @type {(kind: string, detail: string) => Problem[]} */
const problem = (kind, detail) => [{ kind, detail, remedy: 'repair it' }];

test('a cluster is healthy only if every node has reported no problem', () => {
  assert.equal(assessHealth(leader(), reports(node('b'))).level, 'good');
  assert.equal(assessHealth(leader(), null).level, 'unknown');
  assert.equal(assessHealth(leader(), { ok: false, problem: 'permission denied' }).level, 'unknown');
  assert.equal(assessHealth(leader(), reports(node('b', { state: 'refused' }))).level, 'unknown');
  assert.match(assessHealth(leader(), reports(node('old', {}))).gaps.join(), /problems of old are not known/);
});

test('without current figures, no number of failures is promised', () => {
  const health = assessHealth({ state: 'unknown' }, reports(node('b')));
  assert.equal(health.level, 'unknown');
  assert.doesNotMatch(health.margin, /may fail/);
});

test('a problem of several followers is listed once, with its remedy', () => {
  const health = problem('disk_slow', 'the disk is slow');
  const { level, problems } = assessHealth(leader(), reports(node('c', { health }), node('b', { health })));
  assert.equal(level, 'warning');
  assert.deepEqual(problems, [{ nodes: ['b', 'c'], text: 'the disk is slow', remedy: 'repair it' }]);
});

test('a dead node is one problem, whether or not the leader has noticed', () => {
  const dead = reports(node('b', { state: 'unreachable' }));
  const health = [{ kind: 'follower_unavailable', detail: 'b is unreachable', remedy: 'repair it', follower: 'b' }];
  const noticed = leader({ failures_tolerated: 0, health });
  assert.equal(assessHealth(leader(), dead).problems.length, 1);
  assert.equal(assessHealth(noticed, dead).problems.length, 1);
  assert.equal(assessHealth(noticed, dead).margin, 'No more nodes may fail');
});

test('a silent node that the leader still counts makes the margin an upper bound', () => {
  const { margin } = assessHealth(leader(), reports(node('b', { state: 'unreachable' })));
  assert.equal(margin, 'At most one more node may fail');
});

test('a follower that has no report is not taken for healthy', () => {
  const followers = [{ id: 'new', url: 'http://new', state: 'streaming', lag: 0 }];
  assert.match(assessHealth(leader({ followers }), reports()).gaps.join(), /problems of new are not known/);
  assert.equal(assessHealth(leader({ followers }), reports(node('new'))).level, 'good');
});

test('a dead leader is an outage, even if its followers still name it', () => {
  assert.equal(assessHealth({ state: 'unknown' }, reports(node('b', { state: 'unreachable' }))).level, 'bad');
  for (const fields of /** @type {Partial<NodeReport>[]} */ ([{ role: 'leader' }, { state: 'refused' }])) {
    const nodes = reports(node('b', { state: 'unreachable' }), node('c', fields));
    assert.equal(assessHealth({ state: 'unknown' }, nodes).level, 'unknown');
  }
});

test('a node that is cut off or removed does not speak for the cluster', () => {
  /** @param {NodeReport[]} others */
  const verdict = (...others) =>
    assessHealth({ state: 'none' }, { ok: true, body: [node('a', { self: true }), ...others] }).verdict;
  assert.equal(verdict(), 'This node has no leader');
  assert.equal(verdict(node('b', { state: 'unreachable' })), 'This node has no leader');
  assert.equal(verdict(node('b', { role: 'leader' })), 'This node has no leader');
  assert.equal(verdict(node('b', { role: 'follower' })), 'No leader');
});

test("a replaced leader's view of its followers carries its name", () => {
  const health = problem('follower_unavailable', 'a is unreachable');
  assert.deepEqual(assessHealth(leader(), reports(node('old', { health }))).problems[0]?.nodes, ['old']);
});

test('a leader whose files were deleted accepts no writes', () => {
  assert.equal(assessHealth(leader({ health: problem('files_deleted', 'gone') }), reports()).level, 'bad');
});

test('a single node works, but has no spare', () => {
  assert.equal(assessHealth(leader({ failures_tolerated: 0 }), reports()).level, 'fragile');
});

test("a full store stops writes only if it is the leader's", () => {
  const health = problem('store_full', 'the store is full');
  assert.equal(assessHealth(leader({ health }), reports()).level, 'bad');
  assert.equal(assessHealth(leader(), reports(node('b', { health }))).level, 'warning');
});
