"""The conformance suite for clients. docs/build/conformance.md describes its commands and the driver's protocol.

    scenario ──> handles ──> driver ──> the client ──> scripted nodes ──> the real node
        └─────────────────── cluster, rules ───────────────^                   ^
        └─────────────────── store ────────────────────────────────────────────┘

Start at a file in `scenarios`.
"""
