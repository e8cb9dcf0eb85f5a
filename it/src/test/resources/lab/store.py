"""A correct solution of the assignment, whose followers do not catch up."""
import itertools, json, os, random, threading, time
from concurrent.futures import ThreadPoolExecutor, as_completed
from http.client import HTTPConnection
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

data, versions, lock, pool = {}, itertools.count(1), threading.Lock(), ThreadPoolExecutor(200)


def replicate(follower, entry):
    time.sleep(random.uniform(int(os.environ["MIN_DELAY_MS"]), int(os.environ["MAX_DELAY_MS"])) / 1000)
    connection = HTTPConnection(follower, timeout=5)
    try:
        connection.request("POST", "/replicate", json.dumps(entry).encode())
        return connection.getresponse().status == 200
    except OSError:
        return False
    finally:
        connection.close()


def write(entry):
    with lock:
        entry["version"] = next(versions)
        data[entry["key"]] = entry
    calls = [pool.submit(replicate, follower, entry) for follower in os.environ["FOLLOWERS"].split(",")]
    counts = itertools.accumulate(call.result() for call in as_completed(calls))
    return any(count >= int(os.environ["WRITE_QUORUM"]) for count in counts)


class Node(BaseHTTPRequestHandler):
    def respond(self, status, body=None):
        self.send_response(status)
        self.end_headers()
        self.wfile.write(json.dumps(body or {}).encode())

    def do_GET(self):
        entry = data.get(self.path.removeprefix("/read/"))
        self.respond(200 if entry and entry["value"] is not None else 404, entry)

    def do_DELETE(self):
        if not self.path.startswith("/delete/"):
            self.respond(404)
        elif os.environ["ROLE"] != "leader":
            self.respond(403)
        else:
            self.respond(200 if write({"key": self.path.removeprefix("/delete/"), "value": None}) else 503)

    def do_POST(self):
        body = self.rfile.read(int(self.headers["Content-Length"]))
        if self.path == "/replicate":
            entry = json.loads(body)
            with lock:
                if entry["version"] > data.get(entry["key"], {"version": 0})["version"]:
                    data[entry["key"]] = entry
            self.respond(200)
        elif self.path != "/write":
            self.respond(404)
        elif os.environ["ROLE"] != "leader":
            self.respond(403)
        else:
            self.respond(200 if write(json.loads(body)) else 503)

    def log_message(self, *_):
        pass


open("started", "w").close()
print("listening", flush=True)
ThreadingHTTPServer.request_queue_size = 64
ThreadingHTTPServer(("", 5000), Node).serve_forever()
