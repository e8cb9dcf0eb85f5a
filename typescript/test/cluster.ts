/** The tests that need the cluster in QUORATE_URL. TypeScriptClientIT runs them. */

import "./cluster/calls.js";
import "./cluster/locks.js";
import "./cluster/watches.js";
