"""A server on loopback that plays back responses, and records requests."""

import json
import threading
from collections import namedtuple
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

Seen = namedtuple("Seen", "method path headers body port")

DROP = None
PAGE = (200, {"Content-Type": "text/html"}, b"<h1>Down for maintenance</h1>")


def ok(headers=(), **fields):
    return 200, {"Content-Type": "application/json", **dict(headers)}, json.dumps(fields).encode()


def written(version=1, **fields):
    return ok(**{"epoch": 1, "version": version, "acks": 1, "required": 1, **fields})


def problem(status, outcome="not_applied", headers=(), **fields):
    body = {"status": status, "detail": "refused", "outcome": outcome, **fields}
    return status, {"Content-Type": "application/problem+json", **dict(headers)}, json.dumps(body).encode()


def stream(text):
    return 200, {"Content-Type": "text/event-stream", "Connection": "close"}, text.encode()


class FakeNode:
    """Repeats its last response. A response may be a function of the request."""

    def __init__(self, test, *responses, **status):
        self.responses = list(responses)
        self.requests = []
        self.probes = []
        self.status = {"id": "a", "role": "leader", "incarnation": "1", "sequenced_writes": True, **status}
        node = self

        class Handler(BaseHTTPRequestHandler):
            protocol_version = "HTTP/1.1"
            disable_nagle_algorithm = True

            def respond(self):
                body = self.rfile.read(int(self.headers.get("Content-Length", 0)))
                response = node.respond(Seen(self.command, self.path, self.headers, body, self.client_address[1]))
                if response is DROP:
                    self.close_connection = True
                    return
                self.send_response_only(response[0])
                for name, value in {**response[1], "Content-Length": len(response[2])}.items():
                    self.send_header(name, str(value))
                self.end_headers()
                self.wfile.write(response[2])

            do_GET = do_PUT = do_POST = do_DELETE = respond

        server = ThreadingHTTPServer(("127.0.0.1", 0), Handler)
        server.handle_error = lambda *_: None  # a client may hang up
        self.url = f"http://127.0.0.1:{server.server_port}"
        threading.Thread(target=server.serve_forever, args=[0.01], daemon=True).start()
        test.addCleanup(server.server_close)
        test.addCleanup(server.shutdown)

    def respond(self, request):
        if request.path == "/v1/status":
            self.probes.append(request)
            return ok(**self.status)
        self.requests.append(request)
        response = self.responses.pop(0) if len(self.responses) > 1 else self.responses[0]
        return response(request) if callable(response) else response

    def sent(self, header):
        return [request.headers[header] for request in self.requests]
