import assert from "node:assert/strict";
import { test } from "node:test";
import { Entry, GroupsFailedError, Op, Revision, UnavailableError } from "quorate";
import { FakeNode, STATUS } from "../support/fake-node.js";
import { eventually } from "../support/helpers.js";

test("an entry in JSON has its value as text, or else in Base64", () => {
  const json = (value: Uint8Array): string => JSON.stringify(new Entry("k", value, new Revision(1, 2), undefined, "l"));
  assert.equal(json(Buffer.from("grüß")), '{"key":"k","value":"grüß","revision":"1.2","lease":"l"}');
  assert.equal(
    json(Uint8Array.of(0, 0xc3).subarray(1)),
    '{"key":"k","valueBase64":"ww==","revision":"1.2","lease":"l"}',
  );
});

test("a binary value of any length is decoded into a buffer of its own, and invalid Base64 is no value", async () => {
  const values = [0, 1, 2, 3, 4].map((length) => new Uint8Array(length).fill(0xfe));
  const pages = [["/v!+"], values.map((value) => Buffer.from(value).toString("base64"))];
  await using node = await FakeNode.start((exchange) => {
    const keys = pages.shift()?.map((value_base64) => ({ key: "k", value_base64, epoch: 1, version: 1 }));
    exchange.succeed({ keys, next: null, revision: "1.1" });
  });
  const listed = [];
  for await (const { value } of node.client().list()) {
    listed.push(new Uint8Array(value.buffer));
  }
  assert.deepEqual(listed, values);
});

test("the ranges of a cache stay in order while thousands of keys come and go", async () => {
  let send = (_text: string): unknown => undefined;
  await using node = await FakeNode.start((exchange) => {
    if (exchange.request.url?.startsWith("/v1/watch")) {
      exchange.stream();
      send = (text) => exchange.response.write(text);
    } else {
      exchange.succeed({ ...STATUS, last_version: 1, keys: [], next: null, revision: "1.1" });
    }
  });
  await using cache = await node.client().cache("");
  assert.deepEqual(cache.list(), []);
  const keys = Array.from({ length: 3000 }, (_, index) => String((index * 7919) % 3000));
  const kept = keys.filter((key) => !key.startsWith("1")).sort();
  const writes = [
    ...keys.map((key) => ["put", key]),
    ...keys.filter((key) => key.startsWith("1")).map((key) => ["delete", key]),
    ["put", "last"],
  ];
  for (const [index, [type, key]] of writes.entries()) {
    const data = JSON.stringify({ key, value: "v", epoch: 1, version: index + 2 });
    send(`id: 1.${index + 2}\nevent: ${type}\ndata: ${data}\n\n`);
  }
  await eventually(() => cache.get("last") !== undefined);

  const listed = (...range: Parameters<typeof cache.list>): string[] => cache.list(...range).map(({ key }) => key);
  assert.deepEqual(listed("", { end: "last" }), kept);
  assert.deepEqual(listed("2", { reverse: true }), kept.filter((key) => key.startsWith("2")).reverse());
  assert.deepEqual(listed("", { after: "0", limit: 2 }), ["2", "20"]);
});

test("a wrong group writes nothing, and an abort between two requests reports each group", async () => {
  await using node = await FakeNode.start();
  const controller = new AbortController();
  const client = node.client({ onCall: () => controller.abort() });
  const group = [Op.put("k", "v")];
  for (const wrong of [[], [...group, Op.get("k")], group[0] as never]) {
    await assert.rejects(client.writeGroups([group, wrong]), /TypeError: the group at index 1/);
  }
  assert.equal(controller.signal.aborted, false);

  const error = await client
    .writeGroups([group, group], { signal: controller.signal })
    .catch((cause: unknown) => cause);
  assert.ok(error instanceof GroupsFailedError);
  assert.deepEqual([...error.applied.keys()], [0]);
  assert.ok(error.failures.get(1) instanceof UnavailableError);
});
