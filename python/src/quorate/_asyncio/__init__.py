"""The asyncio front end: the core's ports on transports and tasks.

It avoids `asyncio.wait_for`, which can lose a result or a cancellation before Python 3.12.
"""
