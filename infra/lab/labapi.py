"""labapi: a small client for the API server for the lab's helpers, which only needs the standard library."""
import base64
import functools
import http.client
import json
import re
import ssl
import tempfile
import threading
import time


class Api:
    """The API server of a kubeconfig that pki.sh created."""

    def __init__(self, kubeconfig):
        with open(kubeconfig, encoding="ascii") as f:
            self._text = f.read()
        self._host, port = re.search(r'server: "https://([^:"]+):(\d+)"', self._text).groups()
        self._port = int(port)
        with self._pem("certificate-authority-data") as ca:
            self._tls = ssl.create_default_context(cafile=ca.name)
        with self._pem("client-certificate-data") as cert, self._pem("client-key-data") as key:
            self._tls.load_cert_chain(cert.name, key.name)

    def _pem(self, field):
        data = re.search(field + r": ([A-Za-z0-9+/=]+)", self._text).group(1)
        f = tempfile.NamedTemporaryFile()
        f.write(base64.b64decode(data))
        f.flush()
        return f

    def call(self, method, path, body=None):
        """Returns (status, parsed reply)."""
        connection = self._connect(30)
        try:
            kind = "application/merge-patch+json" if method == "PATCH" else "application/json"
            headers = {"Content-Type": kind} if body is not None else {}
            connection.request(method, path, None if body is None else json.dumps(body), headers)
            reply = connection.getresponse()
            return reply.status, json.loads(reply.read() or b"{}")
        finally:
            connection.close()

    def mirror(self, paths, changed):
        """Calls changed with a dictionary for each path, of its objects by (namespace, name): when all are listed, and
        after every change. Returns at once."""
        mirrors, lock = [None] * len(paths), threading.Lock()

        def replace(i, items):
            with lock:
                mirrors[i] = {identity(o): o for o in items}
                report()

        def change(i, event, o):
            with lock:
                if event == "DELETED":
                    mirrors[i].pop(identity(o), None)
                else:
                    mirrors[i][identity(o)] = o
                report()

        def report():
            if None not in mirrors:
                changed(*mirrors)

        for i, path in enumerate(paths):
            self.follow_in_background(path, functools.partial(replace, i), functools.partial(change, i))

    def follow(self, path, replace, change):
        """Calls replace(objects) with all objects, then change(type, object) for every event. Never returns."""
        while True:
            try:
                self._follow_once(path, replace, change)
            except Exception as error:  # for example a restart of the server or an expired watch: list again
                print(path, repr(error), flush=True)
                time.sleep(1)

    def follow_in_background(self, path, replace, change):
        """Runs follow on a thread that ends with the process."""
        threading.Thread(target=self.follow, args=(path, replace, change), daemon=True).start()

    def _follow_once(self, path, replace, change):
        connection = self._connect(60)
        try:
            connection.request("GET", path)
            listed = json.loads(connection.getresponse().read())
            replace(listed["items"])
            version = listed["metadata"]["resourceVersion"]
            connection.request("GET", f"{path}?watch=1&timeoutSeconds=50&resourceVersion={version}")
            reply = connection.getresponse()
            while line := reply.readline():
                event = json.loads(line)
                if event["type"] == "ERROR":
                    return
                change(event["type"], event["object"])
        finally:
            connection.close()

    def _connect(self, timeout_s):
        return http.client.HTTPSConnection(self._host, self._port, context=self._tls, timeout=timeout_s)


def identity(o):
    return o["metadata"].get("namespace"), o["metadata"]["name"]
