"""The protocol, written once for both clients.

The core has no I/O, threads, clock or randomness. Its coroutines await only the ports in `ports`, so they need no event
loop: `_asyncio` runs them in tasks, and `_blocking` steps through them on the caller's thread.

Two rules hold throughout:

- Any `await` may raise the runtime's `cancellation`. Whatever a coroutine has opened, it closes on the way out.
- Another thread, a signal handler or a finalizer may call the client between any two lines. So shared state changes in
  single operations on built-in containers, and no mutex is held across an `await`.

Start at `session.Session`. A request passes through `store`, `calls`, `router` and `transport`.
"""
