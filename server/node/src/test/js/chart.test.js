import assert from 'node:assert/strict';
import { test } from 'node:test';
import { describeDelays, startingCurve } from '../../main/resources/io/quorate/http/page/comparison.js';
import { overloadNotice } from '../../main/resources/io/quorate/http/page/overload.js';

/** @param {number[]} values */
const medians = (...values) => values.map(p50 => ({ p50, p99: NaN }));

/** @type {(writes: number, maxMs: number) => Parameters<typeof startingCurve>[1]} */
const curve = (writes, maxMs) => ({ times: [], delays: [[0, maxMs]], writes });

const PREDICTED = medians(26, 63, 100, 137, 174);

test('no curve of other delays replaces the one from the start', () => {
  const first = startingCurve(undefined, curve(0, 200));
  assert.equal(startingCurve(first, curve(300, 500)), first);
});

test('the curve from the start improves with more writes, and survives a reload', () => {
  assert.equal(startingCurve(curve(0, 200), curve(30, 200)).writes, 30);
  assert.equal(startingCurve(curve(300, 200), curve(30, 200)).writes, 300);
});

test('a follower that is unavailable for a moment does not spoil the curve from the start', () => {
  const whole = curve(0, 200);
  assert.equal(startingCurve({ ...whole, delays: [null] }, whole), whole);
  assert.equal(startingCurve(whole, { ...whole, delays: [null] }), whole);
});

test('equal delays are named once', () => {
  assert.equal(describeDelays([[0, 200]]), '0 to 200 ms');
  assert.equal(describeDelays([[0, 200], [500, 500], [0, 200], null]), '2 × 0 to 200 ms, 1 × 500 ms, 1 × unavailable');
});

test('latencies far above the prediction get a notice', () => {
  assert.match(overloadNotice(medians(76, 113, 150, 187, 224), PREDICTED, 200), /is probably busy/);
  assert.match(overloadNotice([{ p50: 101, p99: 600 }], [{ p50: 100, p99: 180 }], 200), /99th percentiles/);
});

test('ordinary differences from the prediction get no notice', () => {
  assert.equal(overloadNotice(medians(55, 70, 110, 145, 180), PREDICTED, 200), '', 'one quorum of five');
  assert.equal(overloadNotice(medians(5), medians(1), 200), '', 'the usual cost of a write');
  assert.equal(overloadNotice(medians(300), medians(0), 200), '', 'no injected delay');
  assert.equal(overloadNotice([{ p50: 170, p99: NaN }], [{ p50: 100, p99: 180 }], 10), '', 'chance among few writes');
  assert.equal(overloadNotice([{ p50: 900, p99: NaN }], [{ p50: 100, p99: 180 }], 2), '', 'too few writes');
  assert.equal(overloadNotice(medians(Infinity), medians(Infinity), 200), '', 'a follower that is gone');
});

test('a machine that is too busy for many writes, or for any in time, gets the notice', () => {
  assert.match(overloadNotice([{ p50: 900, p99: NaN }], [{ p50: 100, p99: 180 }], 10), /is probably busy/);
  assert.match(overloadNotice(medians(Infinity), medians(100), 200), /is probably busy/);
});
