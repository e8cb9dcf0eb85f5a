/**
 * Counts through two processes of the example `counter.js` in the current directory, by 400 for each line of standard
 * input. TypeScriptPackageIT kills a leader in each stage.
 */

import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import type { AddressInfo } from "node:net";
import { createInterface } from "node:readline";

const CALLERS_OF_EACH_SERVICE = 4;
const CALLS_OF_EACH_CALLER = 50;
const STAGE = 2 * CALLERS_OF_EACH_SERVICE * CALLS_OF_EACH_CALLER;

async function startService(): Promise<{ child: ChildProcess; url: string }> {
  const env = { ...process.env, PORT: "0" };
  const child = spawn(process.execPath, ["counter.js"], { env, stdio: ["ignore", "pipe", "inherit"] });
  const [address] = (await once(createInterface({ input: child.stdout }), "line")) as [string];
  return { child, url: `http://127.0.0.1:${(JSON.parse(address) as AddressInfo).port}/count` };
}

async function countAt(url: string, sums: number[]): Promise<void> {
  for (let call = 0; call < CALLS_OF_EACH_CALLER; call++) {
    const response = await fetch(url, { method: "POST" });
    if (!response.ok) {
      throw new Error(`the service has responded with ${response.status}`);
    }
    if (sums.push(Number(await response.text())) % STAGE === STAGE / 10) {
      console.log("counting");
    }
  }
}

const services = await Promise.all([startService(), startService()]);
const sums: number[] = [];
for await (const _ of createInterface({ input: process.stdin })) {
  await Promise.all(
    services.flatMap(({ url }) => Array.from({ length: CALLERS_OF_EACH_SERVICE }, () => countAt(url, sums))),
  );
}
services.forEach(({ child }) => child.kill("SIGTERM"));
const exits = await Promise.all(services.map(({ child }) => once(child, "exit")));
console.log(`${new Set(sums).size} distinct sums up to ${Math.max(...sums)}, exits ${JSON.stringify(exits)}`);
