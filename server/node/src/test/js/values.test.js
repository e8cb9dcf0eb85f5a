import assert from 'node:assert/strict';
import { test } from 'node:test';
import { collectWrites } from '../../main/resources/io/quorate/http/page/pastwrites.js';
import {
  bytesOf,
  editableOf,
  excerpt,
  fromBase64,
  indentJson,
  outdatedText,
  toText,
  valueFields,
} from '../../main/resources/io/quorate/http/page/values.js';

const ENTRY = { key: 'k', epoch: 1, version: 1 };

/** @type {(version: number, fields: object, event?: string) => string} */
const write = (version, fields, event = 'put') =>
  `id: 1.${version}\nevent: ${event}\ndata: ${JSON.stringify({ ...ENTRY, version, ...fields })}\n\n`;

/** @param {string[]} events arrive one byte at a time */
function streamOf(...events) {
  /** @type {ReadableStream<Uint8Array<ArrayBuffer>>} */
  const stream = new ReadableStream({
    start(controller) {
      new TextEncoder().encode(events.join('')).forEach(byte => controller.enqueue(Uint8Array.of(byte)));
      controller.close();
    },
  });
  return stream;
}

test('indenting JSON changes only white space', () => {
  assert.equal(
    indentJson('{"2":9007199254740993,"1":[ ],"a":["{ \\" ,",1.0]}'),
    '{\n  "2": 9007199254740993,\n  "1": [],\n  "a": [\n    "{ \\" ,",\n    1.0\n  ]\n}',
  );
});

test('words are not Base64', () => {
  assert.deepEqual(['hello world', 'helloworld', 'a===', 'aGk=aGk='].map(fromBase64), [null, null, null, null]);
  assert.deepEqual(fromBase64('aGVs\nbG8=\n'), new TextEncoder().encode('hello'));
});

test('only bytes that survive a text area convert to text', () => {
  assert.equal(toText(new TextEncoder().encode('\ufeffé\n')), '\ufeffé\n');
  assert.deepEqual([Uint8Array.of(255), Uint8Array.of(13)].map(toText), [null, null]);
});

test('bytes that a text area would change are edited as Base64', () => {
  assert.deepEqual(editableOf({ ...ENTRY, value: 'a\tb\n' }), { text: 'a\tb\n', isBase64: false });
  assert.deepEqual(editableOf({ ...ENTRY, value: '\r\n' }), { text: 'DQo=', isBase64: true });
  assert.deepEqual(bytesOf({ ...ENTRY, value_base64: '/wAN' }), Uint8Array.of(255, 0, 13));
});

test('the excerpt of an earlier value begins near its difference', () => {
  const start = 'x'.repeat(500);
  assert.match(excerpt(`${start} old`, `${start} new`), /^…x{1,30} old$/);
  assert.equal(excerpt('old', 'new'), 'old');
});

test('renewals are one earlier value, but a new acquisition is another', async () => {
  const lock = { value: 'é', expires_at_ms: 1 };
  const stream = streamOf(write(1, lock), write(2, lock), write(3, {}, 'delete'), write(4, lock), ': x\nid: 1.9\n\n');
  const { writes, isComplete } = await collectWrites(stream, '1.9');
  assert.deepEqual(
    writes.map(({ version, value }) => `${version} ${value ?? 'deleted'}`),
    ['4 é', '3 deleted', '2 é'],
  );
  assert.ok(isComplete);
});

test('a history that ends before the present is incomplete', async () => {
  const { isComplete } = await collectWrites(streamOf(write(9, { value: 'v' })), '1.10');
  assert.equal(isComplete, false);
});

test('a value is outdated only while the key has another', () => {
  const seen = { ...ENTRY, value: 'v' };
  assert.equal(outdatedText(seen, null), 'Gone since you read it');
  assert.equal(outdatedText(seen, { ...seen, version: 2, value: 'w' }), 'Changed since you read it');
  assert.equal(outdatedText(seen, { ...seen, version: 2 }), '');
  assert.equal(outdatedText(null, seen), 'Created since you read it');
  assert.equal(outdatedText(null, null), '');
});

test("the page's own write is not outdated by the node's form of the same bytes", () => {
  const written = { ...ENTRY, ...valueFields(new TextEncoder().encode('1\r\n2')) };
  assert.equal(outdatedText(written, { ...ENTRY, value: '1\r\n2' }), '');
});
