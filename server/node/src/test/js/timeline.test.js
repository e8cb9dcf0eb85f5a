import assert from 'node:assert/strict';
import { test } from 'node:test';
import { ClusterHistory } from '../../main/resources/io/quorate/http/page/history.js';
import { incidentsOf, leaderlessText, mainIncident } from '../../main/resources/io/quorate/http/page/incidents.js';
import { lanesOf } from '../../main/resources/io/quorate/http/page/lanes.js';

/** @import { ClusterEvent, EventReport, Fault, Role, RoleSpan, TimelineNode } from '../../main/resources/io/quorate/http/page/types.js' */

const ALWAYS = { from_ms: 0, to_ms: Infinity };

/** @type {(role: Role, from: number, to: number) => RoleSpan} */
const span = (role, from, to) => ({ role, from_ms: from, to_ms: to, epoch: 1, estimated: false });

/** @type {(id: string, fields: Partial<TimelineNode>) => TimelineNode} */
const node = (id, fields) => ({ id, url: id, self: false, state: 'ok', ...fields });

/** @param {Partial<EventReport>[]} reports */
function merged(...reports) {
  const history = new ClusterHistory();
  reports.forEach(report => history.merge({ now_ms: 9000, nodes: [], events: [], outages: [], writes: [], ...report }));
  return history;
}

/**
 * @param {ClusterHistory} history
 * @param {Fault[]} faults
 */
function firstLane(history, faults = []) {
  return lanesOf(history, faults, ALWAYS)[0]
    ?.segments.toSorted((one, other) => one.from_ms - other.from_ms)
    .map(segment => `${segment.estimated ? '~' : ''}${segment.kind} ${segment.from_ms}-${segment.to_ms}`);
}

test('a dead node keeps its roles, and an estimate fills only the rest', () => {
  const history = merged(
    { now_ms: 5000, nodes: [node('a', { roles: [span('follower', 1000, 2000), span('leader', 2000, 5000)] })] },
    { nodes: [node('a', { state: 'unreachable', roles: [{ ...span('leader', 2010, 5400), estimated: true }] })] },
  );
  assert.deepEqual(firstLane(history), [
    'follower 1000-2000',
    'leader 2000-5000',
    '~leader 5000-5400',
    'down 5400-9000',
  ]);
});

test('a restarted node keeps the time in which it did not respond', () => {
  const history = merged(
    { now_ms: 2000, nodes: [node('a', { roles: [span('leader', 1000, 2000)] })] },
    { now_ms: 3000, nodes: [node('a', { state: 'unreachable' })] },
    { now_ms: 4000, nodes: [node('a', { state: 'unreachable' })] },
    { nodes: [node('a', { roles: [span('follower', 4500, 9000)] })] },
  );
  assert.deepEqual(firstLane(history), ['leader 1000-2000', 'down 2000-4000', 'follower 4500-9000']);
});

test('a span that is reported again with other skew is kept once', () => {
  const history = merged(
    { nodes: [node('a', { roles: [span('leader', 2000, 5000)] })] },
    { nodes: [node('a', { roles: [span('leader', 2003, 9000)] })] },
  );
  assert.deepEqual(firstLane(history), ['leader 2003-9000']);
});

test("a playground's fault covers what the node reports", () => {
  const history = merged({ nodes: [node('a', { roles: [span('follower', 1000, 9000)] })] });
  const lane = firstLane(history, [
    { at_ms: 3000, nodes: ['a'], text: 'paused', state: 'paused' },
    { at_ms: 4000, nodes: ['a'], text: 'resumed', state: 'runs' },
  ]);
  assert.deepEqual(lane, ['follower 1000-3000', 'paused 3000-4000', 'follower 4000-9000']);
});

test("a follower's estimate does not replace the dead leader's measurement", () => {
  const measured = { time_ms: 1000, count: 8, leader: 'a', estimated: false, mean_us: 900 };
  const estimate = { time_ms: 1000, count: 7, leader: 'a', estimated: true };
  assert.deepEqual(merged({ writes: [measured] }, { writes: [estimate] }).writes, [measured]);
});

test('the history moves to the clock of the node that responds', () => {
  const history = merged(
    { nodes: [node('a', { self: true, roles: [span('leader', 1000, 9000)] }), node('b', { started_ms: 500 })] },
    { now_ms: 13_000, nodes: [node('a', { state: 'unreachable' }), node('b', { self: true, started_ms: 3500 })] },
  );
  assert.deepEqual(firstLane(history), ['leader 4000-12000', 'down 12000-13000']);
});

test('an outage that has ended is one incident, which fills most of its close-up', () => {
  const history = merged(
    { outages: [{ from_ms: 5000, to_ms: 5200, ongoing: true, estimated: true }] },
    { outages: [{ from_ms: 5000, to_ms: 5600, ongoing: false, estimated: true }] },
    {},
  );
  assert.deepEqual(
    incidentsOf(history, ALWAYS).map(incident => incident.range),
    [{ from_ms: 4800, to_ms: 5800 }],
  );
});

test('an outage keeps its length when the leader that ended it dies', () => {
  const known = { from_ms: 5000, to_ms: 6700, ongoing: false, estimated: true };
  const dead = node('a', { state: 'unreachable', roles: [{ ...span('leader', 5700, 8000), estimated: true }] });
  const history = merged({ outages: [known] }, { nodes: [dead], outages: [{ ...known, to_ms: 5700 }] });
  assert.deepEqual(history.outages, [known]);
});

test('an outage stays when all nodes restart, and keeps its beginning when they restart in turn', () => {
  const seen = { now_ms: 4000, outages: [{ from_ms: 1000, to_ms: 4000, ongoing: true, estimated: true }] };
  const restarted = [node('a', { started_ms: 6000, roles: [span('leader', 7000, 9000)] })];
  assert.match(incidentsOf(merged(seen, { nodes: restarted }, {}), ALWAYS)[0]?.text ?? '', /for at least 3.0 s/);

  const later = { from_ms: 3000, to_ms: 9000, ongoing: true, estimated: true };
  const history = merged(seen, { nodes: [node('a', { started_ms: 3000 })], outages: [later] });
  assert.deepEqual(history.outages, [{ ...later, from_ms: 1000 }]);
});

test('what a node that was cut off took for an outage is dropped', () => {
  const seen = { now_ms: 4000, outages: [{ from_ms: 1000, to_ms: 4000, ongoing: true, estimated: true }] };
  assert.deepEqual(merged(seen, { nodes: [node('a', { roles: [span('leader', 0, 9000)] })] }).outages, []);
});

test('seeking back in a saved session forgets what came later', () => {
  const outages = [{ from_ms: 5000, to_ms: 5600, ongoing: false, estimated: false }];
  assert.deepEqual(merged({ outages }, { now_ms: 4000 }).outages, []);
});

test('a page that opens during an outage counts from its beginning, and marks what it has only seen in part', () => {
  const ended = { from_ms: 0, to_ms: 500, ongoing: false, estimated: false };
  const outages = [ended, { from_ms: 1000, to_ms: 89_000, ongoing: true, estimated: true }];
  const history = merged({ now_ms: 89_000, nodes: [node('a', { state: 'unreachable' })], outages });
  assert.equal(leaderlessText(history.outages), 'No leader for at least 88 s');
  assert.equal(leaderlessText([ended]), 'Waiting for a leader');
  assert.match(incidentsOf(history, ALWAYS)[1]?.text ?? '', /for at least 88 s so far/);
  assert.ok(lanesOf(history, [], ALWAYS)[0]?.segments.find(({ kind }) => kind === 'down')?.isLowerBound);
});

/** @type {(node: string, kind: string, time: number, fields?: Partial<ClusterEvent>) => ClusterEvent} */
const event = (id, kind, time, fields) => ({
  id: `${id} ${kind} ${time}`,
  time_ms: time,
  node: id,
  kind,
  warning: false,
  text: kind,
  count: 1,
  epoch: 2,
  ...fields,
});

test('the close-up keeps the outage that the user has caused, until the user causes another incident', () => {
  const outages = [1000, 3000, 8000].map(from => ({
    from_ms: from,
    to_ms: from + 500,
    ongoing: false,
    estimated: false,
  }));
  const faults = [
    { at_ms: 1100, nodes: ['a'], text: 'killed', breaks: true },
    { at_ms: 7900, nodes: ['a'], text: 'started', breaks: false },
  ];
  const incidents = incidentsOf(merged({ outages }), ALWAYS);
  assert.equal(mainIncident(incidents, [])?.startMs, 8000);
  assert.equal(mainIncident(incidents, faults)?.startMs, 1000);
  const cut = { at_ms: 7000, nodes: ['b'], text: 'cut off', breaks: true };
  assert.equal(mainIncident(incidents, [...faults, cut])?.startMs, 8000);

  const events = [
    event('b', 'election_started', 5000, { cause: 'promotion_or_transfer' }),
    event('b', 'election_won', 5050),
  ];
  assert.equal(mainIncident(incidentsOf(merged({ outages, events }), ALWAYS), faults)?.startMs, 5000);
});

test('the number of votes agrees with their names', () => {
  /** @param {string[]} voters */
  const textWith = voters => {
    const votes = voters.map(id => event(id, 'vote', 5000, { candidate: 'a' }));
    const won = event('a', 'election_won', 5010, { votes: 3, needed: 3 });
    return incidentsOf(merged({ events: [...votes, won] }), ALWAYS)[0]?.text;
  };
  assert.equal(textWith(['a', 'b', 'c']), 'a won the election for epoch 2 with 3 votes (3 needed): b, c and itself.');
  assert.match(textWith(['a', 'b', 'c', 'd']) ?? '', /with 4 votes \(3 needed\): b, c, d and itself/);
  assert.match(textWith(['a', 'b']) ?? '', /with 3 votes \(3 needed\): b, 1 not on record and itself/);
});
