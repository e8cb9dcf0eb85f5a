import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Comparison, describeDelays } from '../../main/resources/io/quorate/http/page/comparison.js';
import { overloadNotice } from '../../main/resources/io/quorate/http/page/overload.js';

/** @param {number[]} values */
const medians = (...values) => values.map(p50 => ({ p50, p99: NaN }));

/** @type {(writes: number, durationMs: number) => Parameters<Comparison['offer']>[0]} */
const curve = (writes, durationMs) => ({ measured: [], delays: [], writes, durationMs });

const PREDICTED = medians(26, 63, 100, 137, 174);

test("a slider's steps do not replace the curve from before", () => {
  const comparison = new Comparison();
  const first = curve(50, 4000);
  comparison.offer(first);
  comparison.offer(curve(30, 2000));
  assert.equal(comparison.previous, first);

  const settled = curve(300, 20_000);
  comparison.offer(settled);
  assert.equal(comparison.previous, settled);
});

test('a curve of a few writes is not kept', () => {
  const comparison = new Comparison();
  comparison.offer(curve(3, 20_000));
  assert.equal(comparison.previous, null);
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
  assert.equal(overloadNotice(medians(300), medians(100), 5), '', 'too few writes');
  assert.equal(overloadNotice(medians(Infinity), medians(100), 200), '', 'a follower that is gone');
});
