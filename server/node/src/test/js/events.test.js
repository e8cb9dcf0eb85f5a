import assert from 'node:assert/strict';
import { test } from 'node:test';
import { linesOf } from '../../main/resources/io/quorate/http/page/eventlines.js';
import { nodeText } from '../../main/resources/io/quorate/http/page/format.js';
import { placeLabels } from '../../main/resources/io/quorate/http/page/labels.js';

/**
 * A report of one incident, with a step on each of these nodes.
 * @param {string} text
 * @param {string[]} nodes
 */
function report(text, ...nodes) {
  const summary = { time_ms: 1, kind: 'members', warning: false, text };
  const events = nodes.map(node => ({ ...summary, id: `${node}-1`, node, count: 1 }));
  return { now_ms: 2, events, incidents: [{ ...summary, events: events.map(event => event.id) }] };
}

/**
 * A report of one incident with one step.
 * @param {string} node
 * @param {{kind: string, time_ms: number, ongoing?: boolean}} incident
 * @param {string} stepKind
 */
function single(node, incident, stepKind) {
  const summary = { warning: false, text: 'text', ...incident };
  const step = { ...summary, kind: stepKind, id: `${node}-1`, node, count: 1 };
  return { now_ms: incident.time_ms + 1, events: [step], incidents: [{ ...summary, events: [step.id] }] };
}

test("a follower's record of a setting does not double the dead leader's", () => {
  const seen = linesOf([], single('a', { kind: 'settings', time_ms: 1000 }, 'setting_changed'));
  assert.equal(linesOf(seen, single('b', { kind: 'settings', time_ms: 1100 }, 'setting_changed')).length, 1);
  assert.equal(linesOf(seen, single('b', { kind: 'settings', time_ms: 60_000 }, 'setting_changed')).length, 2);
});

test('a step is listed once when its incident has both lost and gained steps', () => {
  const lines = linesOf(linesOf([], report('first', 'a', 'b')), report('second', 'b', 'c'));
  assert.deepEqual(
    lines.flatMap(line => line.steps.map(step => step.id)),
    ['a-1', 'b-1', 'c-1'],
  );
});

test('an ongoing outage keeps its line when all nodes restart', () => {
  const seen = linesOf([], single('a', { kind: 'outage', time_ms: 1000, ongoing: true }, 'leader_lost'));
  const lines = linesOf(seen, single('b', { kind: 'outage', time_ms: 30_000, ongoing: true }, 'problem'));
  assert.deepEqual(
    lines.map(line => line.isCutShort),
    [true, undefined],
  );
});

test("a new leader's report of a dead follower replaces the old leader's", () => {
  const seen = linesOf([], single('a', { kind: 'node', time_ms: 1000, ongoing: true }, 'follower_down'));
  assert.equal(linesOf(seen, single('b', { kind: 'node', time_ms: 3000, ongoing: true }, 'follower_down')).length, 1);
});

test('an incident that grows stays one line', () => {
  const lines = linesOf(linesOf([], report('started', 'a')), report('done', 'a', 'b'));
  assert.deepEqual(
    lines.map(line => line.text),
    ['done'],
  );
});

test('an incident keeps its line when the node that knew its operator dies', () => {
  const lines = linesOf(linesOf([], report('ops added c', 'a', 'b')), report('b follows', 'b'));
  assert.deepEqual(
    lines.map(line => line.text),
    ['ops added c'],
  );
});

test('the longest outage is labelled, whatever lies beside it', () => {
  const labels = [5, 900, 7].map((rank, index) => ({ x: 180 + 10 * index, width: 80, rank, text: `${rank} ms` }));
  assert.deepEqual(placeLabels(labels, { left: 0, right: 200 }), [{ x: 120, width: 80, text: '900 ms' }]);
});

test("a leadership's id is shown as its epoch", () => {
  assert.equal(nodeText('entered leadership 2/cde66b248d50eeb.'), 'entered epoch 2.');
  assert.equal(nodeText('files/2/cde66b248d50eeb'), 'files/2/cde66b248d50eeb');
});
