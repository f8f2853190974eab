#!/usr/bin/env python3
"""images.py SOCKET CONTAINERD-SOCKET: the image service of one node, between its kubelet and its containerd.

It passes every call of the Container Runtime Interface on, except for PullImage, which image.sh answers by building the
image. A registry couldn't do this, because it can't serve our images under the digests of the default images.
"""
import os
import subprocess
import sys
import time
from concurrent.futures import ThreadPoolExecutor

import grpc

SERVICE = "/runtime.v1.ImageService"
IMAGE_SCRIPT = os.path.join(os.path.dirname(os.path.abspath(__file__)), "image.sh")


class ImageService(grpc.GenericRpcHandler):
    def __init__(self, containerd):
        self._address = containerd
        self._channel = grpc.insecure_channel(
            f"unix://{containerd}", [("grpc.default_authority", "localhost"), ("grpc.max_reconnect_backoff_ms", 1000)])

    def service(self, call):
        if call.method == f"{SERVICE}/PullImage":
            return grpc.unary_unary_rpc_method_handler(self._pull)
        return grpc.unary_unary_rpc_method_handler(lambda request, context: self._pass(call.method, request, context))

    def _pass(self, method, request, context):
        try:
            return self._channel.unary_unary(method)(request, wait_for_ready=True, timeout=60)
        except grpc.RpcError as error:
            return context.abort(error.code(), error.details())

    def _pull(self, request, context):
        name = full_name(first_field(first_field(request)).decode())
        print(f"pulling {name}", flush=True)
        script = subprocess.run([IMAGE_SCRIPT, name], env={**os.environ, "CONTAINERD_ADDRESS": self._address},
                                capture_output=True, text=True, check=False)
        if script.returncode != 0:
            context.abort(grpc.StatusCode.NOT_FOUND, script.stderr.strip()[-1000:])
        # containerd lists an image a moment after the import. The answer to a pull is the id of that image.
        while context.is_active():
            if status := self._pass(f"{SERVICE}/ImageStatus", encode_field(first_field(request)), context):
                return encode_field(first_field(first_field(status)))
            time.sleep(0.1)
        return b""


def full_name(name):
    """Adds what Docker's names may leave out: redis:8 is docker.io/library/redis:8."""
    first, slash, _ = name.partition("/")
    if not slash:
        return f"docker.io/library/{name}"
    return name if "." in first or ":" in first else f"docker.io/{name}"


def first_field(message):
    """The content of the first field of a protobuf message: after its tag comes its length, seven bits in a byte."""
    length, position = 0, 1
    while True:
        byte = message[position]
        length |= (byte & 0x7F) << 7 * (position - 1)
        position += 1
        if byte < 0x80:
            return message[position:position + length]


def encode_field(content):
    """A protobuf message with only the field 1, of less than 16 KB."""
    return bytes([0x0A, len(content) & 0x7F | 0x80, len(content) >> 7]) + content


if __name__ == "__main__":
    server = grpc.server(ThreadPoolExecutor(max_workers=64), [ImageService(sys.argv[2])])
    server.add_insecure_port(f"unix://{sys.argv[1]}")
    server.start()
    server.wait_for_termination()
