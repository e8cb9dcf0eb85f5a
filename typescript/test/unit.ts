/** The tests that need no cluster. They share one process, which starts faster than one for each file. */

import "./unit/arguments.js";
import "./unit/browser.js";
import "./unit/caches.js";
import "./unit/claims.js";
import "./unit/closing.js";
import "./unit/codes.js";
import "./unit/connecting.js";
import "./unit/copies.js";
import "./unit/examples.js";
import "./unit/fetch.js";
import "./unit/global-fetch.js";
import "./unit/loading.js";
import "./unit/process.js";
import "./unit/released.js";
import "./unit/reports.js";
import "./unit/response-parser.js";
import "./unit/signals.js";
import "./unit/sockets.js";
import "./unit/tls.js";
import "./unit/values.js";
