/** Runs the portable test on Node, Deno or Bun. The process must then end by itself. */

import { exercise } from "./portable.js";
import { connect, unique } from "./support/cluster.js";

await exercise(connect(), unique());
console.log("passed");
